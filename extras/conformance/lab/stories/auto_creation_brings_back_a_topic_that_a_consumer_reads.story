# The new topic has none of the old one's records or settings.
cluster brokers=1 auto.create.topics.enable=true
topic t assignment=1/1 max.message.bytes=5000
producer p
produce t a partition=0 from=p
consumer reader
consume t-0 by=reader
run until reader received=1
delete-topic t
run 4s
describe t
expect b1.t-0 leo=0
