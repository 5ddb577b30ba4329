# Broker 1 has the only replica of two partitions, one of which is internal.
# Expected: both sentences count the same partitions.
# ask: explain
# must: Two partitions \(one of them internal\) have their only replica
# must-not: (?s)One partition has its only replica.*Two partitions
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic __consumer_offsets assignment=1
topic orders assignment=1
consumer app group.id=billing
subscribe orders by=app
run until billing.orders-0 saved=0
begin
stop b1
run until b1 state=down
