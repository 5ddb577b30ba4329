# An idempotent producer retries until the follower is back.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
producer app client=librdkafka enable.idempotence=true
produce t a from=app
settle
stop b2
settle
produce t b from=app
run 1s
produce t c from=app
run 1s
start b2
run until app acknowledged=3
settle
