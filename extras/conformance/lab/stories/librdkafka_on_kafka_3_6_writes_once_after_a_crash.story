# An idempotent librdkafka producer finds the new leader of a 3.6 cluster, which recognises its retry.
cluster brokers=3 kafka=3.6
topic t assignment=1,2,3
producer p client=librdkafka enable.idempotence=1 linger.ms=0.5 topic.metadata.refresh.interval.ms=-1
produce t a from=p
settle
hold b1>b3:fetch
produce t b from=p
run 1s
crash b1
release all
run until t-0 leader=2
settle
produce t c from=p
settle
expect t-0 log=a,b,c
expect p acknowledged=3 failed=0
