# A new replica crosses the gaps, and learns only of the leader epochs that have a batch left.
cluster brokers=2 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
stop b1
settle
start b1
settle
produce t a value=2
run 1s
produce t a value=3
run 1s
produce t z
run 1s
reassign t-0 replicas=1,2
settle
expect b2.t-0 offsets=2,3 leo=4
