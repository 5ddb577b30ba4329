# The coordinator is down while a topic is deleted and created again. A classic member asks by name, gets the old offset, and skips records.
# Source: ConsumerCoordinator.sendOffsetFetchRequest; OffsetMetadataManager.isMismatchedTopicId.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2
topic orders assignment=1
request produce b1 orders-0 key=old{n} count=3
settle
groups reset-offsets billing orders to=latest execute=true
stop b2
run until b2 state=down
delete-topic orders
settle
topic orders assignment=1
settle
request produce b1 orders-0 key=new{n} count=5
start b2
settle
consumer a group.id=billing auto.offset.reset=earliest
subscribe orders by=a
run until a.orders-0 position=5
expect a received=2
