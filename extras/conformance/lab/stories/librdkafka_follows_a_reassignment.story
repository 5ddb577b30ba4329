# Its leader is no replica any more.
cluster brokers=2
topic t assignment=1
producer app client=librdkafka
produce t a from=app
settle
reassign t-0 replicas=2
settle
produce t b from=app
run until app acknowledged=2
settle
