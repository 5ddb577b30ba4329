# Source: KIP-62; ConsumerCoordinatorTest.testCommitOffsetUnknownMemberId.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false max.poll.interval.ms=10000
consumer b group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
settle
subscribe t by=b
settle
produce t k{n} count=3
settle
stop-polling a
produce t k3
run 9s
expect g.t-0 owner=a
expect a received=3
run until b received=4 max=7s
# It has no positions any more, so the application names the offset.
commit t-0 offset=3 by=a
run until a commit=CommitFailedException max=1s
expect g.t-0 saved=-1 owner=b
resume-polling a
settle
expect g members=2
