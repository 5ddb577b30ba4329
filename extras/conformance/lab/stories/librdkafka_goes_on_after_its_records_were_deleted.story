# The leader keeps the state of an idempotent producer whose records are gone.
cluster brokers=1
topic t assignment=1
producer app client=librdkafka enable.idempotence=true
produce t a from=app
run 1s
produce t b from=app
run 1s
request delete-records b1 t-0 before=2
run 1s
produce t c from=app
settle
