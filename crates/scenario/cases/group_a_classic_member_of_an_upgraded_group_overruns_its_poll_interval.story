# In a group with both protocols the classic member stops polling. It leaves, cannot commit, and joins again at its next poll().
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic orders assignment=1/1
request produce b1 orders-1 key=a
consumer new group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
consumer old group.id=billing auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false max.poll.interval.ms=8000
subscribe orders by=new
run until new received=1
subscribe orders by=old
run until old received=1
settle
expect billing protocol=consumer members=2 epoch=3
stop-polling old
run until billing members=1
run until new assigned=orders-0,orders-1
commit by=old
settle
expect old commit=CommitFailedException
expect billing epoch=4
expect billing.orders-1 saved=-1 owner=new
resume-polling old
run until old received=2
settle
expect billing protocol=consumer state=Stable members=2 epoch=5
