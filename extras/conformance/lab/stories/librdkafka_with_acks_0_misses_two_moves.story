# The outdated leader that it keeps is right again after the second move.
cluster brokers=3
topic t assignment=3
producer app client=librdkafka acks=0
produce t a from=app
run 1s
reassign t-0 replicas=2
settle
produce t b from=app
run 2s
reassign t-0 replicas=3
settle
produce t c from=app
run 2s
