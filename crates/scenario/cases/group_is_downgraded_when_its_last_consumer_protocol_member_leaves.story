# The way back of a rolling upgrade. A classic member joins a group of the consumer protocol, which stays one. When the other member
# leaves, the group epoch becomes the generation of a classic group, and that group rebalances.
# Source: GroupMetadataManager.classicGroupJoinToConsumerGroup, consumerGroupFenceMembers, convertToClassicGroup.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=1
topic orders assignment=1/1
request produce b1 orders-0 key=k
consumer new group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
consumer old group.id=billing auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=new
run until new received=1
commit by=new
settle
subscribe orders by=old
settle
expect billing protocol=consumer state=Stable members=2 epoch=3
expect new assigned=orders-0
expect old assigned=orders-1 epoch=3
commit by=old
settle
expect old commit=ok
close new
run until billing protocol=classic
expect billing state=PreparingRebalance members=1 epoch=3
settle
expect billing state=Stable epoch=4
expect old assigned=orders-0,orders-1 received=0
expect billing.orders-0 saved=1
