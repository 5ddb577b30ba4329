# Retention deletes every record. After a crash the log goes on at its old end.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1 retention.ms=1000
request produce b1 t-0 key=a{n} count=3 as=a
run 4s
config topic t retention.ms=-1
crash b1
settle
start b1
run until t-0 leader=1
request list-offsets b1 t-0 at=earliest as=start
request offset-for-leader-epoch b1 t-0 of=0 as=epoch
request produce b1 t-0 key=b as=b
request fetch b1 t-0 offset=2 as=gone
settle
