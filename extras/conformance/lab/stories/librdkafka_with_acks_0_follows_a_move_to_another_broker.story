# It loses two batches before it learns of the new leader.
cluster brokers=3
topic t assignment=2
producer app client=librdkafka acks=0
produce t a from=app
run 1s
reassign t-0 replicas=3
settle
produce t b from=app
run 2s
produce t c from=app
run 2s
produce t d from=app
run 2s
