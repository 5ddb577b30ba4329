# A topic with a replica on a failed disk is deleted and created again. Then the disk is repaired.
cluster brokers=1 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1
topic t assignment=1
produce t a
settle
fail-disk b1 /data/2
run until t-0 leader=none
delete-topic t
run 1s
topic t assignment=1
produce t b
run 1s
stop b1
settle
repair-disk b1 /data/2
start b1
run 2s
