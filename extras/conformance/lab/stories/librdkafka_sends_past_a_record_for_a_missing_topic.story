# A record for a missing topic holds back no other, and is written if the topic appears in time.
cluster brokers=1 auto.create.topics.enable=false
topic gone assignment=1
topic t assignment=1
delete-topic gone
settle
producer p client=librdkafka
produce gone a from=p
produce t b from=p
run until p acknowledged=1
topic gone assignment=1
settle
expect p acknowledged=2 failed=0
expect gone-0 log=a
