# Observed on 4.3.1.
cluster brokers=3 offsets.topic.num.partitions=1
topic t partitions=3
consumer a group.id=g session.timeout.ms=6000 heartbeat.interval.ms=1000
consumer b group.id=g session.timeout.ms=6000 heartbeat.interval.ms=1000
begin
subscribe t by=a
run until a assigned=t-0,t-1,t-2 epoch=1
expect time at=3s..3.5s
subscribe t by=b
run until a assigned=none
settle
expect a assigned=t-0,t-1 epoch=2
expect b assigned=t-2
crash b
label killed
run 4s
expect g.t-2 owner=b
run until a assigned=t-0,t-1,t-2 epoch=3
expect time since=killed at=5s..7.1s
