# Each group refuses a member of the other protocol, whose poll() throws. Subscribing again does not revive the one of the
# consumer protocol.
# Source: GroupMetadataManager.validateOnlineUpgrade, throwIfClassicMemberCannotJoinConsumerGroup; AbstractMembershipManager.transitionToJoining.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.migration.policy=DISABLED
topic __consumer_offsets assignment=1
topic orders assignment=1/1
consumer a group.id=old
consumer b group.id=old group.protocol=consumer
consumer c group.id=new group.protocol=consumer
consumer d group.id=new
subscribe orders by=a
subscribe orders by=c
settle
subscribe orders by=b
subscribe orders by=d
settle
expect b error=GroupIdNotFoundException
expect d error=InconsistentGroupProtocolException
expect old protocol=classic members=1
expect new protocol=consumer members=1
close a
settle
subscribe orders by=b
run 10s
expect old members=0
