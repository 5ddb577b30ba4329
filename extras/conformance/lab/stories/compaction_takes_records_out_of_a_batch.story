# A batch keeps its offsets when some of its records go, also across a crash.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
request produce b1 t-0 key=k{n} value=old count=4
run 1s
produce t k0 value=new
run 1s
produce t k3 value=new
run 1s
produce t z
run 1s
expect b1.t-0 offsets=1,2,4,5,6
request fetch b1 t-0 offset=3
settle
crash b1
settle
start b1
settle
expect b1.t-0 offsets=1,2,4,5,6 leo=7
