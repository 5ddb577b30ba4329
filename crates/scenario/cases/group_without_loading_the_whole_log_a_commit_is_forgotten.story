# The followers have the commit, but have not heard that the high watermark passed it.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
rule coordinator-loads-whole-log off
consumer a group.id=g auto.offset.reset=earliest enable.auto.commit=false
subscribe t by=a
settle
commit t-0 offset=7 by=a
run until a commit=ok
crash b2
slow b1-b3 by=50ms
settle
expect finding I-40
