# A cluster-wide retention.bytes empties one topic, and spares another that has its own.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1
topic u assignment=1 retention.bytes=-1
request produce b1 t-0 key=a{n} count=2 as=a
request produce b1 u-0 key=b{n} count=2 as=b
config cluster retention.bytes=0
run 3s
request list-offsets b1 t-0 at=earliest as=emptied
request list-offsets b1 u-0 at=earliest as=kept
config topic u retention.bytes=
run 3s
request list-offsets b1 u-0 at=earliest as=later
settle
