cluster brokers=3
topic t assignment=3,2
producer app client=librdkafka acks=0
produce t a from=app
run 1s
stop b3
settle
produce t b from=app
run 4s
