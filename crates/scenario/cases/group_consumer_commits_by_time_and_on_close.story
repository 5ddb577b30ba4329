# Source: ConsumerCoordinatorTest.testAutoCommitDynamicAssignment; ConsumerCoordinator.close.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest
produce t k{n} count=100
subscribe t by=a
run until a assigned=t-0
begin
run until g.t-0 saved=100
expect time at=5s..5.1s
produce t last
settle
close a
settle max=1s
expect g state=Empty
expect g.t-0 saved=101
start a
produce t more
settle
expect a received=102
