# The new member gets its target before the old one has heard of it.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t partitions=2
rule revocation-comes-first off
consumer a group.id=g group.protocol=consumer
consumer b group.id=g group.protocol=consumer
subscribe t by=a
run 2s
subscribe t by=b
run until b assigned=t-1
expect a assigned=t-0,t-1
expect finding I-41
