# The follower leaves the ISR, but its broker stays unfenced. Does the leader's high watermark still wait for it?
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=1,2
produce t a
settle
fail-disk b2 /data/2
run until t-0 isr=1
produce t b acks=1
run 3s
expect t-0 hw=1 isr=1
