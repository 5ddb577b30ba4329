# A plan keeps the brokers of a partition, and changes its directory.
# ask: explain
# must: moved videos-0 to /data/2
# must-not: Nothing was moved
# ask: why b1
# must: fewest replicas
cluster brokers=1 log.dirs=/data/1,/data/2 log.segment.delete.delay.ms=1000 log.initial.task.delay.ms=1000
capacity b1 6MB
topic photos assignment=1
topic notes assignment=1
topic videos assignment=1
producer shop
begin
produce photos p{n} count=3 size=900KB from=shop
settle
produce videos v{n} count=3 size=900KB from=shop
settle
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"videos","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
run 3s
