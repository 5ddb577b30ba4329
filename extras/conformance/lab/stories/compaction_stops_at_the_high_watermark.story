# An uncommitted record does not replace a committed one.
cluster brokers=2 log.cleaner.backoff.ms=500
topic t assignment=1,2 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 min.insync.replicas=2
produce t a value=1
run 1s
stop b2
settle
produce t a value=2 acks=1
run 1s
produce t z acks=1
run 1s
expect b1.t-0 offsets=0,1,2 hw=1
start b2
settle
run 1s
expect b1.t-0 offsets=1,2 hw=3
