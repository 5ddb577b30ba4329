# The retention task removes the segments below the log start, so a crash brings back only the rest of one segment.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000 log.flush.start.offset.checkpoint.interval.ms=600000
topic t assignment=1 segment.bytes=1048576
request produce b1 t-0 key=a{n} count=2 size=400KB as=a
request produce b1 t-0 key=b{n} count=2 size=400KB as=b
request produce b1 t-0 key=c{n} count=2 size=400KB as=c
run 2s
request delete-records b1 t-0 before=3 as=cut
run 3s
request list-offsets b1 t-0 at=0 as=oldest
crash b1
settle
start b1
run until t-0 leader=1
request list-offsets b1 t-0 at=earliest as=start
settle
