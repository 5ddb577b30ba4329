# The record waits in the producer while no broker runs.
cluster brokers=1 kafka=3.9
topic t assignment=1
producer app client=librdkafka enable.idempotence=true
produce t a from=app
settle
stop b1
settle
produce t b from=app
run 1s
start b1
run until app acknowledged=2
settle
