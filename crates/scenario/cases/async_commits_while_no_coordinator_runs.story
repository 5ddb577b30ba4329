# commitAsync() of both protocols while no coordinator runs. What becomes of the commits when the coordinator returns?
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka (two runs): with the consumer protocol commitAsync() waits while there is no coordinator, b commit=waiting.
# When the coordinator returned it succeeded in one run and failed in the other, so that is not expected here.
cluster brokers=2 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=2
run 2s
expect __consumer_offsets-0 leader=2 isr=2 replicas=2
topic orders assignment=1
run 2s
expect orders-0 leader=1 isr=1 replicas=1
expect b1.orders-0 epochs=0@0
request produce b1 orders-0 value=a{n} count=2 as=p1
run until p1 error=NONE base-offset=0
consumer a group.id=old auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
consumer b group.id=new group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=a
subscribe orders by=b
run until a received=2
run 2s
expect orders-0 last-stable-offset=2
expect b1.orders-0 leo=2 hw=2 log=a0,a1
expect a assigned=orders-0 epoch=1 received=2
expect a.orders-0 position=2
expect b assigned=orders-0 epoch=2 received=2
expect b.orders-0 position=2
expect new coordinator=2 epoch=2 members=1 protocol=consumer state=Stable
expect new.orders-0 owner=b saved=-1
expect old coordinator=2 members=1 protocol=classic state=Stable
expect old.orders-0 owner=a saved=-1
run until b received=2
run 2s
stop b2
run until __consumer_offsets-0 leader=none
run 2s
expect __consumer_offsets-0 leader=none epoch=1 partition-epoch=1 isr=none elr=2
run 2s
run 2s
commit by=a mode=async
commit by=b mode=async
run 3s
run 2s
expect a commit=RetriableCommitFailedException
expect b commit=waiting
start b2
run until new coordinator=2 state=Stable
run 2s
expect __consumer_offsets-0 leader=2 epoch=2 partition-epoch=2 isr=2 elr=none
run 4s
run 2s
groups describe
run 2s
expect __consumer_offsets-0 leader=2 epoch=2 partition-epoch=2 isr=2 elr=none replicas=2 adding=none removing=none
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=2
expect b1.orders-0 leo=2 hw=2 log=a0,a1 epochs=0@0
expect a assigned=orders-0 commit=RetriableCommitFailedException epoch=1 error=none received=2
expect a.orders-0 position=2
expect b assigned=orders-0 epoch=2 error=none received=2
expect b.orders-0 position=2
expect new coordinator=2 epoch=2 members=1 protocol=consumer state=Stable
expect old coordinator=2 members=1 protocol=classic state=Stable
expect old.orders-0 owner=a saved=-1
