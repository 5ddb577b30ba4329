# The group is unknown afterwards, so the member joins anew and auto.offset.reset decides.
cluster brokers=3 offsets.topic.num.partitions=1 leader.imbalance.check.interval.seconds=10
topic __consumer_offsets assignment=2
topic t assignment=1,3
consumer a group.id=g session.timeout.ms=6000 heartbeat.interval.ms=1000 auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
produce t k{n} count=3
settle
commit by=a
settle
lose-disk b2
produce t k3
settle
expect g coordinator=none
expect a received=4
start b2
run until a received=8 max=6min
expect g.t-0 saved=-1
