# Consumer protocol: a second member takes a partition, reads without committing and crashes. The first reads that record again.
cluster brokers=1 offsets.topic.num.partitions=1 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 group.consumer.min.session.timeout.ms=12000 group.consumer.session.timeout.ms=12000
topic __consumer_offsets assignment=1
topic t assignment=1/1/1
request produce b1 t-0 value=a{n} count=2 as=p1
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
run until a received=2
groups describe g
commit by=a
run until a commit=ok
consumer b group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=b
run until b assigned=t-2
request produce b1 t-2 value=b as=p2
run until b received=1
groups describe g
groups describe g show=members verbose=true
groups describe g show=state verbose=true
crash b
run until a assigned=t-0,t-1,t-2 received=3
expect a epoch=4
close a
run until g state=Empty
groups describe g
groups list state=true
