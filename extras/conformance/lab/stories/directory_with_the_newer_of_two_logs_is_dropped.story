# A replica is on two disks, so its broker does not start. The disk with the newer log is taken out of log.dirs.
cluster brokers=2 log.dirs=/data/1,/data/2,/data/3 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=2,1
produce t a
settle
stop b1
settle
fail-disk b1 /data/2
start b1
settle
reassign t-0 replicas=2
settle
reassign t-0 replicas=2,1
run 2s
produce t b
run 1s
stop b1
settle
repair-disk b1 /data/2
start b1
expect b1 state=down
config process b1 log.dirs=/data/1,/data/2
start b1
run 3s
# Needs the lab: its `start` waits until the broker runs or has exited.
