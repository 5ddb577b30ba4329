# The leader's disk breaks, and its broker lives.
cluster brokers=2 kafka=3.9 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=1,2
produce t a
settle
fail-disk b1 /data/2
run until t-0 leader=2
produce t b
settle
