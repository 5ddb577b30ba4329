# Only closed segments are cleaned, and a record in the active one replaces nothing.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
produce t a value=2
run 1s
expect b1.t-0 offsets=0,1
produce t a value=3
run 1s
expect b1.t-0 offsets=1,2
request fetch b1 t-0 offset=0
request list-offsets b1 t-0 at=earliest
settle
