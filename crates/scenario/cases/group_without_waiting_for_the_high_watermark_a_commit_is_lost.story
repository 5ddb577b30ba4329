# The commit is acknowledged while only the coordinator has it.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
rule commit-waits-for-high-watermark off
consumer a group.id=g auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
settle
isolate b2
commit t-0 offset=7 by=a
run until a commit=ok max=1s
crash b2
settle
expect g.t-0 saved=-1
expect finding I-40
