# Source: RangeAssignorTest.testTwoConsumersTwoTopicsSixPartitions, testTwoConsumersOneTopicOnePartition.
# A second member within the initial delay doubles it.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t partitions=3
topic u partitions=3
topic v partitions=1
consumer a group.id=g
consumer b group.id=g
begin
subscribe t u by=a
subscribe t u by=b
run until g state=Stable epoch=1
expect time at=6s..6.5s
settle
expect a assigned=t-0,t-1,u-0,u-1
expect b assigned=t-2,u-2
subscribe v by=a
subscribe v by=b
settle
expect a assigned=v-0
expect b assigned=none
