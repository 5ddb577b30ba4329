# A coordinator loses a commit and restarts before it is fenced. It removes a member, and that batch begins at the commit's offset.
# As a follower it truncates within the batch, which removes all of it, and fetches on from there: it never gets the commit.
# Source: LocalLog.truncateTo, LogSegment.truncateTo.
cluster brokers=3 controllers=3 offsets.topic.num.partitions=1 group.consumer.min.session.timeout.ms=6000 group.consumer.session.timeout.ms=6000
topic __consumer_offsets assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,3
consumer a group.id=g group.protocol=consumer enable.auto.commit=false
subscribe t by=a
settle
# A clean restart flushes the group.
roll b2
elect preferred
settle
expect b2.__consumer_offsets-0 role=leader leo=5 flushed=5
commit by=a
settle
power-loss b2
start b2
run 7s
expect b2.__consumer_offsets-0 role=leader leo=9
expect b3.__consumer_offsets-0 leo=6
run until __consumer_offsets-0 leader=3
run until __consumer_offsets-0 isr=1,2,3
commit by=a
settle
expect b2.__consumer_offsets-0 leo=7 hw=7
expect b3.__consumer_offsets-0@5 key=g:t-0
expect b2.__consumer_offsets-0@5 key=none
