# The disk that a replica is moving from fails during the move. It is repaired, and the broker restarts.
cluster brokers=1 log.dirs=/data/1,/data/2,/data/3 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1
topic t assignment=1
produce t big{n} count=6 size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/3"]}]}'
fail-disk b1 /data/2
run 2s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/3"]}]}'
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=
stop b1
settle
repair-disk b1 /data/2
start b1
run 8s
