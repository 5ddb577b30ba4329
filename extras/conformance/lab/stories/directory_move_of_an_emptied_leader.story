# All records of a leader are deleted, and then it is moved to another directory. Its follower goes on fetching.
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic t assignment=1,2
produce t a
settle
produce t b
settle
request delete-records b1 t-0 before=2
settle
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["/data/2","any"]}]}'
run 3s
request list-offsets b1 t-0 at=earliest
request offset-for-leader-epoch b1 t-0 of=0
produce t c
run 3s
