# Source: ConsumerCoordinatorTest.testCommitOffsetIllegalGeneration.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3 unclean.leader.election.enable=true
topic t assignment=1,3
topic u assignment=1
consumer a group.id=g auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
produce t k{n} count=3
settle
commit t-0 offset=1 by=a
settle
stop b3
settle
commit by=a
subscribe t u by=a
settle
expect a epoch=2 received=3
expect g.t-0 saved=3
crash b2
settle
commit by=a
start b3
run until g coordinator=3
settle
expect a commit=CommitFailedException received=5
expect g.t-0 saved=1
