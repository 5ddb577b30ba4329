# Without a majority of controllers a new group joins and reads, if __consumer_offsets exists.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1,2,3
topic t assignment=1,2,3
produce t a
settle
begin
crash c2 c3
run 6s
consumer reader group.id=g auto.offset.reset=earliest
subscribe t by=reader
run 10s
expect reader received=1
