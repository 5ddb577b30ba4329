# The first segment that is new enough is the only one searched, even if all its records are deleted.
cluster brokers=1 log.initial.task.delay.ms=600000
topic t assignment=1 segment.bytes=1048576
request produce b1 t-0 key=a size=600KB as=a
request produce b1 t-0 key=b size=600KB as=b
request produce b1 t-0 key=c size=600KB as=c
settle
request delete-records b1 t-0 before=1 as=cut
settle
request list-offsets b1 t-0 at=0 as=oldest
request list-offsets b1 t-0 at=earliest as=start
settle
