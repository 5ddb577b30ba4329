# It has no connection but the one to broker 3, and asks for no metadata when that closes.
cluster brokers=3
topic t assignment=3,2
producer app client=librdkafka acks=0
produce t a from=app
run 1s
stop b3
settle
start b3
settle
produce t b from=app
run 3s
produce t c from=app
run 3s
