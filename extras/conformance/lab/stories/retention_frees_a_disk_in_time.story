# Without a delete delay, retention makes room for more than the disk holds.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000 log.segment.delete.delay.ms=0
topic t assignment=1 segment.bytes=1048576 retention.bytes=900000
capacity b1 2800KB
request produce b1 t-0 key=a size=1MB as=a
request produce b1 t-0 key=b size=1MB as=b
run 3s
request produce b1 t-0 key=c size=1MB as=c
run 3s
request produce b1 t-0 key=d size=1MB as=d
run 3s
