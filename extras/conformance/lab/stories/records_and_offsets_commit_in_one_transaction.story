# Read, process, write: an aborted round moves no offset, a committed one does. The marker leaves the next group a lag of 1.
cluster brokers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic __transaction_state assignment=1
topic in assignment=1
topic out assignment=1
request produce b1 in-0 key=k{n} count=2 as=p1
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe in by=a
producer p transactional.id=copier
run until a received=2
run until p transaction=ready
transaction copy p of=a to=out
run until p acknowledged=2 transaction-partitions=__consumer_offsets-0,out-0
settle
transaction abort p
run until p transaction=ready transaction-state=CompleteAbort
expect g.in-0 saved=-1
transaction copy p of=a to=out
run until p acknowledged=4 transaction-partitions=__consumer_offsets-0,out-0
transaction commit p
run until g.in-0 saved=2
consumer b group.id=next isolation.level=read_committed auto.offset.reset=earliest enable.auto.commit=false
subscribe out by=b
run until b.out-0 position=6
expect b received=2
commit out-0 offset=5 by=b
run until next.out-0 saved=5 lag=1
groups describe next
