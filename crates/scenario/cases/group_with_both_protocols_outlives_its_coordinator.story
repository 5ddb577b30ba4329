# A new coordinator reads from the log which members speak the classic protocol, and can convert the group back.
# Source: ConsumerGroup.createConsumerGroupRecords; GroupMetadataManager.onLoaded, convertToClassicGroup.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic orders assignment=1/1
consumer old group.id=billing
consumer new group.id=billing group.protocol=consumer
subscribe orders by=old
settle
subscribe orders by=new
settle
stop b2
run until billing coordinator=3
settle
expect billing protocol=consumer state=Stable members=2 epoch=2
expect old assigned=orders-0 epoch=2
close new
settle
stop b3
run until billing coordinator=1
run 10s
expect billing protocol=classic state=Stable members=1 epoch=3
expect old assigned=orders-0,orders-1 epoch=3
