# Records are deleted beyond a group's committed offset. The tool shows the whole lag; a new member follows auto.offset.reset.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic orders assignment=1
request produce b1 orders-0 key=a{n} count=5 as=written
settle
groups reset-offsets billing orders to=1 execute=true
request delete-records b1 orders-0 before=3 as=deleted
settle
groups describe billing
expect billing.orders-0 saved=1 lag=4
consumer a group.id=billing group.protocol=consumer auto.offset.reset=latest enable.auto.commit=false
subscribe orders by=a
run until a.orders-0 position=5
expect a received=0
close a
run until billing state=Empty
consumer b group.id=billing auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
subscribe orders by=b
run until b received=2
settle
expect billing protocol=classic members=1
expect billing.orders-0 saved=1
expect b epoch=1
