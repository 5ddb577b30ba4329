# A topic that the producer has known for more than 30 s is believed to be deleted at the first answer.
cluster brokers=1 auto.create.topics.enable=false
topic t assignment=1
producer p client=librdkafka
produce t a from=p
run 32s
delete-topic t
settle
produce t b from=p
run 3s
expect p acknowledged=1 failed=1 error=_UNKNOWN_PARTITION
produce t c from=p
run until p failed=2
expect p error=UNKNOWN_TOPIC_OR_PART
