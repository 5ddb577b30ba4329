# A broker spreads replicas over its disks by their number, never by their size.
# Source: LogManager.nextLogDirs; ReplicaAlterLogDirsThread.
cluster brokers=1 log.dirs=/data/1,/data/2 log.segment.delete.delay.ms=1000 log.initial.task.delay.ms=1000
capacity b1 6MB
topic photos assignment=1
topic notes assignment=1
topic videos assignment=1
producer shop
begin
say start "Three new replicas took the two disks in turn." "A broker picks the directory with the fewest replicas. So photos and videos share /data/1."
focus videos-0 b1
expect b1.photos-0 dir=/data/1
expect b1.notes-0 dir=/data/2
expect b1.videos-0 dir=/data/1
run 20ms
produce photos p{n} count=3 size=900KB from=shop
settle
produce videos v{n} count=3 size=900KB from=shop
settle
say uneven "/data/1 is nearly full, and /data/2 is empty." "A log never spills over to another disk, and Kafka moves none by itself. One more record would not fit."
focus videos-0 b1
expect b1.videos-0 leo=3 dir=/data/1
run 20ms
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"videos","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
run 3s
say moved "A plan with log_dirs has moved videos to /data/2." "The broker copied the log while it went on serving it, and then deleted the old one. kafka-log-dirs shows the sizes to plan with."
focus videos-0 b1
expect b1.videos-0 dir=/data/2 log=v0,v1,v2
expect videos-0 leader=1 epoch=0
run 20ms
