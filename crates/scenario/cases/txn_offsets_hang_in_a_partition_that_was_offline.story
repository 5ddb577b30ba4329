# __consumer_offsets goes offline, and the replica that an operator elects lacks the marker. The offset stays pending, and a new
# member cannot start until the transaction is aborted there.
# Source: OffsetMetadataManager.hasPendingTransactionalOffsets; TransactionsCommand.
cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2
topic __consumer_offsets assignment=1,3
topic t assignment=2
produce t a
consumer first group.id=g auto.offset.reset=earliest enable.auto.commit=false
consume t-0 by=first
producer p transactional.id=pay
run until first received=1
transaction begin p
transaction offsets p of=first
run until g.t-0 pending=1
run 1s
stop b3
run until b3 state=down
transaction commit p
run until g.t-0 saved=1
stop b1
run until __consumer_offsets-0 leader=none
start b3
run until b3 state=running
elect unclean __consumer_offsets-0
consumer second group.id=g auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=second
run 90s
expect g.t-0 pending=1 saved=-1
expect second assigned=t-0 received=0
kafka-transactions abort __consumer_offsets-0 start-offset=0
run until second received=1
expect g.t-0 pending=-1 saved=-1
