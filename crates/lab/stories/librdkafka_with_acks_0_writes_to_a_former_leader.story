# No answer tells it that the leader has changed.
cluster brokers=2
topic t assignment=1,2
producer app client=librdkafka acks=0
produce t a from=app
run 1s
reassign t-0 replicas=2,1
settle
elect preferred t-0
settle
produce t b from=app
run 3s
produce t c from=app
run 3s
