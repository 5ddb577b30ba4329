# Retold from https://github.com/redpanda-data/redpanda/issues/30624:
# why does a group lag, although retention has emptied the topic?
# ask: why reports
# must: the lag includes 5 records that can no longer be read
cluster brokers=3 offsets.topic.num.partitions=1 log.retention.check.interval.ms=5000
topic events assignment=1,2,3 retention.ms=20000
consumer app group.id=reports auto.offset.reset=earliest
subscribe events by=app
produce events first
run 12s
stop app
run 1s
begin
produce events e{n} count=5
run 40s
