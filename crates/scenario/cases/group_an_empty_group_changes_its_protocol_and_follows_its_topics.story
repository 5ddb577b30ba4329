# Source: GroupMetadataManager.maybeDeleteEmptyClassicGroup, OffsetMetadataManager.onTopicsDeleted.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
produce t k{n} count=3
settle
given offsets g t-0@2
expect g protocol=classic state=Empty
consumer a group.id=g group.protocol=consumer
subscribe t by=a
settle
expect a received=1
create-partitions t 2
run until a assigned=t-0,t-1 epoch=3 max=6s
stop b2
settle
expect g protocol=consumer coordinator=3 epoch=3
close a
settle
consumer b group.id=g metadata.max.age.ms=2000
subscribe t by=b
settle
expect g protocol=classic epoch=1
expect g.t-0 saved=3
create-partitions t 3
run until b assigned=t-0,t-1,t-2 max=4s
close b
settle
delete-topic t
settle
expect g.t-0 saved=-1
