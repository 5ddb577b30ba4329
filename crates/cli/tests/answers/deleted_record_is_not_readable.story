# Retention deletes the last record that was sent.
# ask: explain
# must: Record m4 was committed, and has since been deleted
cluster brokers=3 offsets.topic.num.partitions=1 log.retention.check.interval.ms=10000
topic t assignment=1,2,3 retention.ms=30000
consumer app group.id=g auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=app
produce t k{n} count=3
run 10s
commit by=app
run 1s
begin
close app
run 2s
produce t m{n} count=5
run 70s
