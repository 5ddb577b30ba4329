# When one connection closes, it asks for metadata on the other.
cluster brokers=2
topic t assignment=1,2/2,1
producer app client=librdkafka acks=0
produce t a from=app partition=0
produce t x from=app partition=1
run 1s
reassign t-0 replicas=2,1
settle
elect preferred t-0
settle
produce t b from=app partition=0
run 3s
produce t c from=app partition=0
run 3s
