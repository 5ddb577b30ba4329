# Two records wait for a leader. The first expires, and the second is written when the leader is back.
cluster brokers=2
topic t assignment=1
producer p client=librdkafka message.timeout.ms=60000
produce t a from=p
settle
stop b1
settle
produce t b from=p
run 50s
produce t c from=p
run until p failed=1
start b1
settle
expect p acknowledged=2 failed=1 error=_MSG_TIMED_OUT
expect t-0 log=a,c
