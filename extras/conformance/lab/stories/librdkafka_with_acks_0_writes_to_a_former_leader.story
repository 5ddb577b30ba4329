# No answer tells it that the leader has changed. When its only connection closes, it has no broker to ask.
cluster brokers=2
topic t assignment=1,2
producer app client=librdkafka acks=0
produce t a from=app
run 1s
reassign t-0 replicas=2,1
settle
elect preferred t-0
settle
produce t b from=app
run 3s
produce t c from=app
run 3s
produce t d from=app
run 3s
# Both connections have closed since the last one was opened, so it starts again from the bootstrap list.
reassign t-0 replicas=1,2
settle
elect preferred t-0
settle
produce t e from=app
run 3s
produce t f from=app
run 3s
