# A follower crashes while its replica is moving to another directory, and more records arrive before it is back.
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic t assignment=2,1
produce t big{n} count=6 size=900KB
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --replica-alter-log-dirs-throttle 1000 --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,1],"log_dirs":["any","/data/2"]}]}'
crash b1
settle
produce t late
config broker b2 replica.alter.log.dirs.io.max.bytes.per.second=
start b1
settle
config broker b1 replica.alter.log.dirs.io.max.bytes.per.second=1000000000
run 6s
