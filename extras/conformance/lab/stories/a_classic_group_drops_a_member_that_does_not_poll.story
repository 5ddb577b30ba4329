# Classic protocol: a member does not poll within max.poll.interval.ms and leaves. It tries to commit, polls again and rejoins.
cluster brokers=1 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=2 as=p1
consumer a group.id=g group.protocol=classic auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false max.poll.interval.ms=10000
subscribe t by=a
run until a received=2
stop-polling a
run until g state=Empty
commit t-0 offset=1 by=a
settle
resume-polling a
run until g state=Stable members=1
settle
groups describe g
