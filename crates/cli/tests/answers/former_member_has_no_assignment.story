# From confluent-kafka-python issue 630. The group is empty, although its consumer still holds the partition.
# ask: why g
# must: hasn't assigned t-0 to any member
# must-not: The partition is assigned to “a”
# ask: explain
# must: removed “a” from its group after receiving no heartbeat
# must: a left its group because the application had not called poll
cluster brokers=3 offsets.topic.num.partitions=1
topic t partitions=1 replication-factor=3
consumer a group.id=g auto.offset.reset=earliest max.poll.interval.ms=20000 session.timeout.ms=10000
subscribe t by=a
run 8s
begin
produce t k{n} count=60 rate=1
run 3s
pause a
run 15s
resume a
run 8s
stop-polling a
run 30s
