# Observed on 4.3.1.
cluster brokers=3 offsets.topic.num.partitions=1 group.consumer.session.timeout.ms=6000 group.consumer.min.session.timeout.ms=6000 group.consumer.heartbeat.interval.ms=1000 group.consumer.min.heartbeat.interval.ms=1000
topic t partitions=3
consumer a group.id=g group.protocol=consumer
consumer b group.id=g group.protocol=consumer
begin
subscribe t by=a
run until a assigned=t-0,t-1,t-2 epoch=2 max=1s
run 2.5s
subscribe t by=b
run until a assigned=t-0,t-1
expect b assigned=none epoch=3
expect g state=Reconciling
settle
expect a assigned=t-0,t-1 epoch=3
expect b assigned=t-2
crash b
label killed
run until a assigned=t-0,t-1,t-2 epoch=4
expect time since=killed at=5s..7.1s
