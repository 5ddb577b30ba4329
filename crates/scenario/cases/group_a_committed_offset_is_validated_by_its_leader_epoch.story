# Source: ConsumerCoordinatorTest.testRefreshOffsetWithValidation; KIP-320.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2
topic t assignment=1,3 unclean.leader.election.enable=true
consumer a group.id=g auto.offset.reset=earliest enable.auto.commit=false
consume t-0 by=a
produce t k0
settle
stop b3
settle
produce t lost{n} count=2
settle
commit by=a
settle
expect g.t-0 saved=3
crash a b1
settle
start b3
settle
produce t new{n} count=4 acks=1
settle
start a
settle
# It goes back to offset 1, where the logs part, and misses none of the four.
expect a received=7
