# The topic has default settings again when its broker restarts and its records are deleted.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1 segment.bytes=1048576
request produce b1 t-0 key=a size=600KB as=a
request produce b1 t-0 key=b size=600KB as=b
request produce b1 t-0 key=c size=600KB as=c
settle
config topic t segment.bytes=
settle
stop b1
settle
start b1
run until t-0 leader=1
request delete-records b1 t-0 before=2 as=cut
run 3s
request list-offsets b1 t-0 at=0 as=oldest
settle
