# No replica moves while any directory of its broker is offline.
cluster brokers=1 log.dirs=/data/1,/data/2,/data/3
topic s assignment=1
topic t assignment=1
settle
fail-disk b1 /data/2
settle
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"s","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"s","partition":0,"replicas":[1],"log_dirs":["/data/3"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/1"]}]}'
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/1"]}]}'
# Needs the lab: it goes on after a command that fails.
