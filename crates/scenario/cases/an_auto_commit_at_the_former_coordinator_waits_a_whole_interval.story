# Like a_failed_auto_commit_waits_for_the_next_interval, with times long enough for the lab. No heartbeat tells the member
# of its new coordinator before the commit does.
cluster brokers=2 offsets.topic.num.partitions=1 group.consumer.heartbeat.interval.ms=55000 group.consumer.max.heartbeat.interval.ms=55000 group.consumer.session.timeout.ms=60000
topic __consumer_offsets assignment=1,2
topic orders assignment=2
produce orders a
consumer app group.id=billing group.protocol=consumer auto.offset.reset=earliest auto.commit.interval.ms=18000
subscribe orders by=app
run until billing.orders-0 saved=1
produce orders b
reassign __consumer_offsets-0 replicas=2,1
elect preferred __consumer_offsets-0
run 20s
expect app received=2
expect billing.orders-0 saved=1
run until billing.orders-0 saved=2
