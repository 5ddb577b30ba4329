# retention.ms applies only once the policy includes delete.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 retention.ms=500
produce t a value=1
run 1s
produce t b value=1
run 1s
run 1s
expect b1.t-0 offsets=0,1
config topic t cleanup.policy=compact,delete
run 1s
expect b1.t-0 log-start=2
