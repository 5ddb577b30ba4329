# While a replica moves to another log directory, retention leaves it alone. It goes on after the move.
cluster brokers=1 log.dirs=/data/1,/data/2 log.retention.check.interval.ms=1000 log.initial.task.delay.ms=1000
topic orders assignment=1 segment.bytes=1048576
producer shop linger.ms=0
produce orders {n} count=10 size=900KB from=shop
settle
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=10000
settle
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
config topic orders retention.bytes=2000000
run 3s
expect b1.orders-0 dir=/data/1 log-start=0
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=1000000000
run 8s
expect b1.orders-0 dir=/data/2 log-start=7
