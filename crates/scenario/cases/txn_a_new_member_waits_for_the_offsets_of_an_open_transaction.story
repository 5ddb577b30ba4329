# A member leaves while its offsets are in an open transaction. Its successor starts only after the commit, and repeats nothing.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 transaction.state.log.num.partitions=1
topic __consumer_offsets assignment=1
topic __transaction_state assignment=1
topic orders assignment=1
topic invoices assignment=1
request produce b1 orders-0 key=a{n} count=2 as=first
consumer a group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
consumer b group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
producer writer transactional.id=writer-1 transaction.timeout.ms=300000
subscribe orders by=a
run until a received=2
run until writer transaction=ready
transaction copy writer of=a to=invoices
run until writer acknowledged=2 transaction-partitions=__consumer_offsets-0,invoices-0
run 1s
close a
run until billing members=0
request produce b1 orders-0 key=b as=second
subscribe orders by=b
run 4s
expect b assigned=orders-0 received=0
transaction commit writer
run until b received=1
settle
expect billing.orders-0 saved=2 owner=b
expect b.orders-0 position=3
