# A group commits, and its consumer is closed. Records beyond the commit are deleted before another consumer joins.
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=1
topic t assignment=1
producer p
produce t a from=p
consumer first group.id=g auto.offset.reset=earliest
subscribe t by=first
run until first received=1
close first
produce t b from=p
produce t c from=p
settle
request delete-records b1 t-0 before=2
consumer second group.id=g auto.offset.reset=earliest
subscribe t by=second
run until second received=1
close second
settle
