# The disk that a replica is being copied to fails, which ends the move. After a repair and a restart the copy is found, and completed.
cluster brokers=1 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic t assignment=1
produce t big{n} count=9 size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
fail-disk b1 /data/2
run 3s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
expect printed-line "Partition t-0 on broker 1 is not being moved from log dir /data/1 to /data/2."
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=1000
run 1s
stop b1
settle
repair-disk b1 /data/2
start b1
# The throttle keeps the end of the move from racing with the broker's registration and election.
run 1s
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=1000000000
run 4s
expect b1.t-0 dir=/data/2 leo=9
