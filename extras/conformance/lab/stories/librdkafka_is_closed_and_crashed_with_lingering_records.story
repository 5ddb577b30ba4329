# One librdkafka producer is closed and another crashes while their records linger.
cluster brokers=1
topic t assignment=1
producer p client=librdkafka linger.ms=20000
producer q client=librdkafka linger.ms=20000
produce t a{n} count=2 from=p
produce t b{n} count=2 from=q
run 1s
close p
crash q
run 3s
settle
expect t-0 log=a0,a1
