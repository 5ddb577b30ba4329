# With log.segment.delete.delay.ms set to 0 at run time, the space of deleted segments is free for the next append.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1 segment.bytes=1048576
capacity b1 2800KB
request produce b1 t-0 key=a size=1MB as=a
request produce b1 t-0 key=b size=1MB as=b
config cluster log.segment.delete.delay.ms=0
settle
config topic t retention.bytes=0
run 3s
config topic t retention.bytes=
settle
request produce b1 t-0 key=c size=1MB as=c
settle
expect c error=NONE
expect b1 state=running
