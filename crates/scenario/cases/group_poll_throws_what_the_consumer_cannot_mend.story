# Source: GroupCoordinatorService.joinGroup, SubscriptionState.resetInitializingPositions.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
produce t old
settle
consumer a group.id=g session.timeout.ms=5999
consumer b group.id=h auto.offset.reset=none
consumer c group.id=i
subscribe t by=a
subscribe t by=b
subscribe t by=c
settle
expect a error=InvalidSessionTimeoutException
expect b error=NoOffsetForPartitionException
expect c error=none received=0
expect c.t-0 position=1
