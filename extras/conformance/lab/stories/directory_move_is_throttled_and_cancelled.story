# A throttled move shows as a future log, and a cancellation leaves the replica where it was.
cluster brokers=1 log.dirs=/data/1,/data/2
topic t assignment=1
produce t a size=900KB
run 1s
produce t b size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --cancel --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
run 2s
kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe
expect b1.t-0 dir=/data/1
