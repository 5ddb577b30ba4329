# With idempotence, a record waits in the queue while five are unanswered, and so survives their time-out.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka enable.idempotence=true message.timeout.ms=12000 linger.ms=100
produce t a from=p
settle
hold b1>b2:fetch
produce t b{n} count=5 from=p
run 9s
produce t c from=p
run until p failed=5
release all
settle
expect p acknowledged=2 failed=5
expect t-0@6 producer-epoch=1 sequence=0
