# The record is refused, and the next one has a key.
cluster brokers=1
topic t assignment=1 cleanup.policy=compact
producer app client=librdkafka
produce t value=1 from=app
run 1s
produce t a value=2 from=app
run 1s
settle
