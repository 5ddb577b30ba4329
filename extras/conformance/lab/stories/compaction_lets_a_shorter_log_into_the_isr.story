# The leader's log ends in removed offsets. A new follower cannot copy them, joins the ISR, and then leads with a shorter log.
cluster brokers=3 log.cleaner.backoff.ms=200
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
reassign t-0 replicas=1,2,3
run 4s
expect b1.t-0 leo=1
expect b3.t-0 leo=0
expect t-0 isr=1,3
stop b1
settle
expect t-0 leader=3
expect b3.t-0 leo=0
produce t c value=1
settle
