# A rolling upgrade of an application: a member with the consumer protocol joins a classic group, and the classic member then leaves.
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka: the group turns into one of the consumer protocol with both members, epoch=2.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
run 2s
expect __consumer_offsets-0 leader=1 isr=1 replicas=1
topic orders assignment=1/1
run 2s
expect orders-0 leader=1 isr=1 replicas=1
expect b1.orders-0 epochs=0@0
expect orders-1 leader=1 isr=1 replicas=1
expect b1.orders-1 epochs=0@0
request produce b1 orders-0 value=a as=p1
run until p1 error=NONE base-offset=0
consumer a group.id=billing group.protocol=classic auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
subscribe orders by=a
run until a received=1
run 2s
expect orders-0 last-stable-offset=1
expect b1.orders-0 leo=1 hw=1 log=a
expect a assigned=orders-0,orders-1 epoch=1 received=1
expect a.orders-0 position=1
expect billing coordinator=1 members=1 protocol=classic state=Stable
expect billing.orders-0 owner=a saved=-1
expect billing.orders-1 owner=a saved=-1
commit by=a
run until a commit=ok
run 2s
expect a commit=ok
expect billing.orders-0 saved=1
expect billing.orders-1 saved=0
consumer b group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=b
run 8s
run 2s
expect a assigned=orders-0 epoch=2
expect b assigned=orders-1 epoch=2
expect billing epoch=2 members=2 protocol=consumer
expect billing.orders-1 owner=b
groups describe billing show=state
close a
run 5s
run 2s
expect b assigned=orders-0,orders-1 epoch=3
expect b.orders-0 position=1
expect billing epoch=3 members=1
expect billing.orders-0 owner=b
groups describe billing show=state
run 2s
expect __consumer_offsets-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=1
expect b1.orders-0 leo=1 hw=1 log=a epochs=0@0
expect orders-1 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=0
expect b1.orders-1 leo=0 hw=0 epochs=0@0
expect b assigned=orders-0,orders-1 commit=none epoch=3 error=none received=0
expect b.orders-0 position=1
expect b.orders-1 position=0
expect billing coordinator=1 epoch=3 members=1 protocol=consumer state=Stable
expect billing.orders-0 lag=0 owner=b saved=1
expect billing.orders-1 lag=0 owner=b saved=0
