# Consumers of both protocols read two topics by assign(). One topic is deleted, and they commit both.
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka (two runs): the commit throws, but the offset of the topic that still exists is saved, refunds-0 saved=1, in both protocols.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 auto.create.topics.enable=false
topic __consumer_offsets assignment=1
run 2s
expect __consumer_offsets-0 leader=1 isr=1 replicas=1
topic orders assignment=1
run 2s
expect orders-0 leader=1 isr=1 replicas=1
expect b1.orders-0 epochs=0@0
topic refunds assignment=1
run 2s
expect refunds-0 leader=1 isr=1 replicas=1
expect b1.refunds-0 epochs=0@0
request produce b1 orders-0 value=a{n} count=2 as=p1
run until p1 error=NONE base-offset=0
request produce b1 refunds-0 value=b as=p2
run until p2 error=NONE base-offset=0
consumer a group.id=old auto.offset.reset=earliest enable.auto.commit=false default.api.timeout.ms=4000
consumer b group.id=new group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false default.api.timeout.ms=4000
consume orders-0 by=a
consume refunds-0 by=a
consume orders-0 by=b
consume refunds-0 by=b
run until a received=3
run 2s
expect orders-0 last-stable-offset=2
expect b1.orders-0 leo=2 hw=2 log=a0,a1
expect refunds-0 last-stable-offset=1
expect b1.refunds-0 leo=1 hw=1 log=b
expect a assigned=orders-0,refunds-0 epoch=-1 received=3
expect a.orders-0 position=2
expect a.refunds-0 position=1
expect b assigned=orders-0,refunds-0 epoch=-1 received=3
expect b.orders-0 position=2
expect b.refunds-0 position=1
run until b received=3
run 2s
delete-topic orders
run 2s
expect a.orders-0 position=2
expect b.orders-0 position=2
run 2s
run 2s
commit by=a
commit by=b
run 6s
run 2s
expect __consumer_offsets-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none
expect refunds-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=1
expect b1.refunds-0 leo=1 hw=1 log=b epochs=0@0
expect a assigned=orders-0,refunds-0 epoch=-1 error=none received=3
expect a commit=TimeoutException
expect a.orders-0 position=2
expect a.refunds-0 position=1
expect b assigned=orders-0,refunds-0 epoch=-1 error=none received=3
expect b commit=TimeoutException
expect b.orders-0 position=2
expect b.refunds-0 position=1
expect new members=0
expect new coordinator=1 protocol=classic state=Empty
expect new.refunds-0 lag=0 owner=none
expect new.refunds-0 saved=1
expect old members=0
expect old coordinator=1 protocol=classic state=Empty
expect old.refunds-0 lag=0 owner=none
expect old.refunds-0 saved=1
groups describe old
expect printed-line "Consumer group 'old' has no active members." "old             refunds         0          1               1               0               -               -               -"
groups describe new
expect printed-line "Consumer group 'new' has no active members." "new             refunds         0          1               1               0               -               -               -"
