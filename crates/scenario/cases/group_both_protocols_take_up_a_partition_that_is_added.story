# A topic grows under two groups. The coordinator tells one; the member of the other learns it from its metadata and rejoins.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic orders assignment=1
consumer a group.id=old auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false metadata.max.age.ms=2000
consumer b group.id=new group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=a
subscribe orders by=b
settle
create-partitions orders 2 assignment=1
run until a assigned=orders-0,orders-1
run until b assigned=orders-0,orders-1
request produce b1 orders-1 key=a
run until a received=1
run until b received=1
settle
expect a epoch=2
expect b epoch=3
expect new state=Stable epoch=3
groups list state=true type=true
