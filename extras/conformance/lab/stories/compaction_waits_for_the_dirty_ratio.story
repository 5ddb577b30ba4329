# A large clean part keeps a small dirty one from being cleaned, until the ratio is lowered.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100
produce t big value=1 size=10KB
run 1s
produce t a value=1
run 1s
produce t a value=2
run 1s
produce t z
run 1s
expect b1.t-0 offsets=0,1,2,3
config topic t min.cleanable.dirty.ratio=0.001
run 1s
expect b1.t-0 offsets=0,2,3
