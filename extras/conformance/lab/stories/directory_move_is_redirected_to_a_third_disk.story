# A slow move to the second directory is replaced by one to the third.
cluster brokers=1 log.dirs=/data/1,/data/2,/data/3 replica.high.watermark.checkpoint.interval.ms=200
topic t assignment=1
produce t big{n} count=6 size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --additional --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/3"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --preserve-throttles --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=1000000000
run 5s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/3"]}]}'
