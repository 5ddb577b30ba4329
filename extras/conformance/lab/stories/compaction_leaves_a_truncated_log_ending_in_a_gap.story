# An unclean election cuts the record that had replaced a. The log then ends in a gap, which a restart forgets.
cluster brokers=2 log.cleaner.backoff.ms=200
topic t assignment=1,2 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
stop b2
settle
produce t a value=2
run 1s
produce t b value=1
run 1s
stop b1
settle
start b2
settle
elect unclean t-0
settle
start b1
settle
expect b1.t-0 leo=1
stop b2
settle
stop b1
settle
start b1
settle
expect b1.t-0 leo=0 role=leader
