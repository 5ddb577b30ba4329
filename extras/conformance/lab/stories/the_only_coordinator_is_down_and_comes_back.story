# __consumer_offsets has one replica, whose broker is stopped. Members read on, a commit fails, and all is well after the restart.
cluster brokers=2 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=2
topic orders assignment=1
request produce b1 orders-0 value=a as=p1
consumer a group.id=old auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false default.api.timeout.ms=5000
consumer b group.id=new group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false default.api.timeout.ms=5000
subscribe orders by=a
subscribe orders by=b
run until a received=1
run until b received=1
stop b2
settle
request produce b1 orders-0 value=b as=p2
run until a received=2
run until b received=2
# A commit of b would stay queued, and race with the coordinator's loading when that is back.
commit by=a
run 7s
groups list
start b2
run until old coordinator=2 state=Stable
run 4s
commit by=a
commit by=b
run until old.orders-0 saved=2
run until new.orders-0 saved=2
