# An unclean leader that has no record of the producer accepts any sequence number, so there is no fatal error.
cluster brokers=2
topic t assignment=1,2 unclean.leader.election.enable=true
producer p client=librdkafka enable.idempotence=true
stop b2
settle
produce t a{n} count=2 from=p
settle
stop b1
start b2
settle
produce t b from=p
settle
expect p acknowledged=3 failed=0
expect t-0 log=b
