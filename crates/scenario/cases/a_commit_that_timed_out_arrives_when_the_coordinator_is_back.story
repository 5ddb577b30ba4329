# Consumer protocol: commitSync() times out while no coordinator runs. What becomes of the commit when the coordinator returns?
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka: the commit that threw TimeoutException is saved when the coordinator is back, saved=2, in three of four runs: it is a race that the commit usually wins.
cluster brokers=2 offsets.topic.num.partitions=1 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=2
run 2s
expect __consumer_offsets-0 leader=2 isr=2 replicas=2
topic orders assignment=1
run 2s
expect orders-0 leader=1 isr=1 replicas=1
expect b1.orders-0 epochs=0@0
request produce b1 orders-0 value=a{n} count=2 as=p1
run until p1 error=NONE base-offset=0
consumer a group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false default.api.timeout.ms=5000
subscribe orders by=a
run until a received=2
run 2s
expect orders-0 last-stable-offset=2
expect b1.orders-0 leo=2 hw=2 log=a0,a1
expect a assigned=orders-0 epoch=2 received=2
expect a.orders-0 position=2
expect billing coordinator=2 epoch=2 members=1 protocol=consumer state=Stable
expect billing.orders-0 owner=a saved=-1
stop b2
run until b2 state=down
run 2s
expect __consumer_offsets-0 leader=none epoch=1 partition-epoch=1 isr=none elr=2
run 2s
run 2s
commit by=a
run until a commit=TimeoutException
run 2s
expect a commit=TimeoutException
start b2
run until billing coordinator=2 state=Stable
run 2s
expect __consumer_offsets-0 leader=2 epoch=2 partition-epoch=2 isr=2 elr=none
expect billing.orders-0 saved=2
run 4s
run 2s
groups describe billing
run 2s
expect __consumer_offsets-0 leader=2 epoch=2 partition-epoch=2 isr=2 elr=none replicas=2 adding=none removing=none
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=2
expect b1.orders-0 leo=2 hw=2 log=a0,a1 epochs=0@0
expect a assigned=orders-0 commit=TimeoutException epoch=2 error=none received=2
expect a.orders-0 position=2
expect billing coordinator=2 epoch=2 members=1 protocol=consumer state=Stable
expect billing.orders-0 lag=0 owner=a saved=2
