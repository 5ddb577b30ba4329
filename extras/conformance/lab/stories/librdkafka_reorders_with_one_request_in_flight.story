# The next request is built while the first is in flight, so it overtakes the first one's retry.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka max.in.flight=1 retries=1 request.timeout.ms=4000
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
run 500ms
produce t c from=p
run until p failed=2
release all
settle
expect t-0 log=a,b,c,b,c
