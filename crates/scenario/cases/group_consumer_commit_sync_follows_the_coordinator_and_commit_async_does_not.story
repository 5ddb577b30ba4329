# Source: ConsumerCoordinatorTest.testCommitOffsetSyncNotCoordinator, testCommitOffsetAsyncCoordinatorNotAvailable.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
produce t k{n} count=3
settle
commit t-0 offset=1 by=a
settle
crash b2
commit t-0 offset=2 by=a mode=async
run until a commit=RetriableCommitFailedException max=1s
commit by=a
run 5s
expect a commit=waiting
expect g.t-0 saved=1
settle
expect a commit=ok assigned=t-0 received=3
expect g coordinator=3 epoch=2 state=Stable
expect a.t-0 saved=3
