# A batch fails after its last retry, but is stored. The next sequence number fits, so the epoch stays.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka enable.idempotence=true retries=1 request.timeout.ms=1000
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
run until p failed=1
release all
settle
produce t c from=p
settle
expect p acknowledged=2 failed=1 error=REQUEST_TIMED_OUT
expect t-0@2 producer-epoch=0 sequence=2
