# Source: ConsumerCoordinatorTest.testCommitOffsetUnknownMemberId, testCommitOffsetRebalanceInProgress.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
consumer a group.id=g session.timeout.ms=6000 heartbeat.interval.ms=1000 auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
run 1s
commit t-0 offset=1 by=a
expect a commit=RebalanceInProgressException
settle
pause a
settle
expect g state=Empty epoch=2
commit t-0 offset=1 by=a
resume a
settle
expect a commit=CommitFailedException epoch=3
expect g.t-0 saved=-1
