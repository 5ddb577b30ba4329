# A topic is deleted while its replica is moving to another directory. A new topic then needs a directory.
cluster brokers=1 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic t assignment=1
produce t big{n} count=6 size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
delete-topic t
run 2s
topic u assignment=1
produce u a
run 1s
kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe
