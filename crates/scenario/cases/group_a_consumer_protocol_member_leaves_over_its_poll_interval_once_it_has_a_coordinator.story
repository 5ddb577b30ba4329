# Source: AbstractHeartbeatRequestManager.poll returns before it looks at the poll timer if the coordinator is unknown.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2
topic orders assignment=1
consumer slow group.id=billing group.protocol=consumer enable.auto.commit=false max.poll.interval.ms=10000
subscribe orders by=slow
settle
stop b2
run until b2 state=down
run 6s
stop-polling slow
run 15s
expect slow assigned=orders-0
start b2
run until billing members=0 max=10s
expect slow assigned=none
