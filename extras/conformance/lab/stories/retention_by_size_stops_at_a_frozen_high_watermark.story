# Below min ISR the high watermark stands still, and retention deletes nothing above it.
cluster brokers=2 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1,2 min.insync.replicas=2 segment.bytes=1048576
request produce b1 t-0 key=a size=600KB as=a
settle
stop b2
settle
request produce b1 t-0 key=b size=600KB acks=1 as=b
request produce b1 t-0 key=c size=600KB acks=1 as=c
config topic t retention.bytes=1
run 3s
request list-offsets b1 t-0 at=earliest as=held
config topic t min.insync.replicas=1
run 1s
request produce b1 t-0 key=d acks=1 as=d
run 3s
request list-offsets b1 t-0 at=earliest as=freed
settle
