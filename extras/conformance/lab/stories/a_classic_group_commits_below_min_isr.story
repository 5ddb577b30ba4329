# Classic protocol: __consumer_offsets is below its min ISR. A commit times out, but it is in the log and counts when the ISR is back.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1,2 min.insync.replicas=2
topic t assignment=1
request produce b1 t-0 value=a{n} count=2 as=p1
consumer a group.id=g group.protocol=classic auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false default.api.timeout.ms=8000
subscribe t by=a
run until a received=2
commit t-0 offset=1 by=a
run until a commit=ok
stop b2
settle
commit by=a
run until a commit=TimeoutException
expect g.t-0 saved=1
start b2
run until g.t-0 saved=2
run until g state=Stable members=1
groups describe g
