# An operator ends a transaction that holds records and offsets. Neither counts, and the producer cannot commit any more.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 transaction.state.log.num.partitions=1
topic __consumer_offsets assignment=1
topic __transaction_state assignment=1
topic orders assignment=1
topic invoices assignment=1
request produce b1 orders-0 key=a
consumer a group.id=billing auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
producer writer transactional.id=writer-1 transaction.timeout.ms=300000
subscribe orders by=a
run until a received=1
run until writer transaction=ready
transaction copy writer of=a to=invoices
run until writer acknowledged=1 transaction-partitions=__consumer_offsets-0,invoices-0
run 1s
kafka-transactions force-terminate writer-1 as=ended
settle
expect invoices-0 log=a,abort last-stable-offset=2
expect billing.orders-0 saved=-1
expect writer transaction-state=Empty transaction-epoch=2
transaction commit writer
settle
expect writer exception=ProducerFencedException transaction=fatal-error
kafka-transactions list
