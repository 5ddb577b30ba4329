# The group stays one of the consumer protocol although only a classic member is left.
# Source: GroupMetadataManager.validateOnlineDowngradeWithFencedMembers.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.migration.policy=upgrade
topic __consumer_offsets assignment=1
topic orders assignment=1/1
consumer old group.id=billing
consumer new group.id=billing group.protocol=consumer
subscribe orders by=old
settle
subscribe orders by=new
settle
close new
run 10s
expect billing protocol=consumer members=1 epoch=3
