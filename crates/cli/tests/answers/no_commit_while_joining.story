# From confluent-kafka-dotnet issue 985. A classic member gives up its partitions to join, and commits nothing meanwhile.
# ask: why a --at mid
# must: a currently has no partitions assigned
# must-not: will commit its offsets
# ask: explain
# must: b left its group because .*max.poll.interval.ms|removed b from its group because .*max.poll.interval.ms
cluster brokers=3 offsets.topic.num.partitions=1
topic t partitions=3 replication-factor=3
consumer a group.id=g group.protocol=classic auto.offset.reset=earliest max.poll.interval.ms=60000
consumer b group.id=g group.protocol=classic auto.offset.reset=earliest max.poll.interval.ms=60000
consumer c group.id=g group.protocol=classic auto.offset.reset=earliest max.poll.interval.ms=60000
subscribe t by=a
subscribe t by=b
run 10s
begin
produce t k{n} count=70 rate=1
run 2s
stop-polling b
subscribe t by=c
run 30s
say mid "The rebalance waits for b."
run 45s
resume-polling b
run 10s
