# __consumer_offsets has one replica, and its disk is lost. The group is unknown then, and its member reads everything again.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2
topic t assignment=1
request produce b1 t-0 value=a{n} count=3 as=p1
consumer a group.id=g group.protocol=classic auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
subscribe t by=a
run until a received=3
commit by=a
run until a commit=ok
close a
run until g state=Empty
lose-disk b2
settle
hold b2>c1:forwarding
start b2
run until b2 state=running
release all
run 2s
elect unclean __consumer_offsets-0
run until __consumer_offsets-0 leader=2
settle
groups describe g
start a
run until a received=6
groups describe g
