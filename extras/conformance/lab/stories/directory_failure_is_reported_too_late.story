# The controller is down for longer than log.dir.failure.timeout.ms, so the broker shuts down.
cluster brokers=1 log.dirs=/data/1,/data/2 log.dir.failure.timeout.ms=1000 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1
topic t assignment=1
settle
stop c1
fail-disk b1 /data/2
run 2s
start c1
run 15s
settle
expect s-0 leader=none
