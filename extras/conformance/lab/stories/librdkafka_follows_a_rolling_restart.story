# An idempotent producer writes after each step.
cluster brokers=2
topic t assignment=1,2
producer app client=librdkafka enable.idempotence=true
produce t a from=app
settle
stop b1
settle
produce t b from=app
run until app acknowledged=2
start b1
settle
stop b2
settle
produce t c from=app
run until app acknowledged=3
settle
