# Classic protocol: the coordinator's broker crashes. The next one loads members and offsets, and nothing is rebalanced or read again.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1,2
topic t assignment=1,2
request produce b1 t-0 value=a{n} count=3 as=p1
consumer a group.id=g group.protocol=classic auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
subscribe t by=a
run until a received=3
commit by=a
run until a commit=ok
expect g coordinator=1
crash b1
run until g coordinator=2 state=Stable
settle
expect g.t-0 saved=3 owner=a
request produce b2 t-0 value=b as=p2
run until a received=4
commit by=a
run until g.t-0 saved=4
expect a epoch=1
groups describe g verbose=true
groups describe g show=state
