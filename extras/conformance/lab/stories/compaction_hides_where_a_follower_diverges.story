# Broker 3 copies a log whose epoch 1 begins in a gap, and so takes the gap for epoch 0. When it leads, broker 1 keeps x.
cluster brokers=3 log.cleaner.backoff.ms=200
topic t assignment=1,2,3 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
stop b3
settle
hold b1>b2:fetch
run 1s
produce t x value=1 acks=1
run 1s
crash b1
run until t-0 leader=2
release all
settle
produce t b value=1
run 1s
produce t b value=2
run 1s
produce t c value=1
run 1s
start b3
settle
stop b2
settle
start b1
settle
expect t-0 leader=3 isr=1,3
expect b3.t-0 values=a:1,b:2,c:1
expect b1.t-0 values=a:1,b:2,c:1,x:1
