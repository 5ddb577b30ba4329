# Two groups read a topic that is deleted and later created again. They lose partition and offset, and start from the beginning.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 auto.create.topics.enable=false
topic __consumer_offsets assignment=1
topic orders assignment=1
request produce b1 orders-0 key=old{n} count=2 as=first
consumer a group.id=old auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false metadata.max.age.ms=2000
consumer b group.id=new group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=a
subscribe orders by=b
run until a received=2
run until b received=2
commit by=a
commit by=b
settle
delete-topic orders
run until a assigned=none
run until b assigned=none
settle
expect new state=Stable members=1 epoch=3
expect a epoch=2
topic orders assignment=1
run until a assigned=orders-0
run until b assigned=orders-0
request produce b1 orders-0 key=new as=second
run until a received=3
run until b received=3
settle
expect old.orders-0 saved=-1
expect new.orders-0 saved=-1
expect a epoch=3
expect b epoch=4
