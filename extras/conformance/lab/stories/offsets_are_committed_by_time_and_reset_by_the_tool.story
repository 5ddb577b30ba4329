# A member commits automatically. The tool refuses to reset offsets while it runs; after a reset it reads from there.
cluster brokers=1 offsets.topic.num.partitions=1 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=4 as=p1
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest
subscribe t by=a
run until g.t-0 saved=4
groups reset-offsets g t to=earliest execute=true
close a
run until g state=Empty
groups reset-offsets g t to=earliest
groups reset-offsets g t shift-by=-3 execute=true
run until g.t-0 saved=1 lag=3
groups describe g
start a
run until g.t-0 saved=4
expect a received=7
groups list
