# A replica is made anew while its old disk is out. After the repair the broker finds it twice, and does not start.
# Kafka 4.3.1 exits with "Duplicate log directories for t-0 are found in both …".
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=2,1
produce t a
settle
fail-disk b1 /data/2
run until t-0 isr=2
stop b1
settle
start b1
settle
reassign t-0 replicas=2
settle
reassign t-0 replicas=2,1
run 3s
produce t b
run 1s
stop b1
settle
repair-disk b1 /data/2
start b1
run 20s
expect b1 state=down
expect t-0 leader=2 isr=2
