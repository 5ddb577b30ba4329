# An application crashes between reading and committing. It processes a record twice, and read_committed sees the result once.
# Source: KafkaProducer.sendOffsetsToTransaction; TransactionCoordinator.handleInitProducerId; OffsetMetadataManager.replayEndTransactionMarker; KIP-98, KIP-447.
cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=3,1,2
topic __transaction_state assignment=3,2,1 min.insync.replicas=2
topic orders assignment=1,2,3 min.insync.replicas=2
topic invoices assignment=2,3,1 min.insync.replicas=2
request produce b1 orders-0 key=o1
producer writer transactional.id=billing-1
consumer reader group.id=billing enable.auto.commit=false auto.offset.reset=earliest isolation.level=read_committed session.timeout.ms=6000 heartbeat.interval.ms=2000
subscribe orders by=reader
run until reader received=1 max=30s
settle
begin
say start "One application turns orders into invoices." "reader and writer are its two halves. It has read o1, and must now write the invoice and commit offset 1: both or neither."
focus orders-0 invoices-0 reader writer
run 20ms
transaction copy writer of=reader to=invoices
run until writer acknowledged=1
say both "The invoice and the offset are in one transaction." "A committed offset is a record too, in __consumer_offsets. Neither counts until its partition has a commit marker."
focus invoices-0 orders-0
expect writer transaction-partitions=__consumer_offsets-0,invoices-0
expect billing.orders-0 saved=-1 pending=1
run 20ms
crash writer reader
say crashed "The application crashes before it commits." "The invoice is on all three brokers, and nothing will remove it."
focus invoices-0 orders-0
run 500ms
start writer reader
run until writer transaction=ready
say fenced "Its restart aborts the old transaction." "It has the same transactional.id, so the coordinator writes abort markers and shuts the old instance out. The offset is dropped too."
focus invoices-0 orders-0
expect invoices-0 log=o1,abort
expect billing.orders-0 saved=-1 pending=-1
run until reader received=2 max=30s
say twice "o1 is read and processed a second time." "Exactly-once does not prevent that. An email or a database write made while processing it happens twice."
focus orders-0 invoices-0
run 20ms
transaction copy writer of=reader to=invoices
transaction commit writer
run until writer transaction-state=CompleteCommit
say once "The log has the invoice twice. One copy counts." "A read_committed consumer is given only offset 2. One with read_uncommitted, the default, is given both."
focus invoices-0 orders-0
expect invoices-0 log=o1,abort,o1,commit read-committed=o1
expect billing.orders-0 saved=1
run 20ms
say covers "Exactly-once covers what is written to this Kafka cluster." "Output records and input offsets commit together. It needs read_committed downstream, and partitions that lose nothing."
focus invoices-0 orders-0
run 20ms
