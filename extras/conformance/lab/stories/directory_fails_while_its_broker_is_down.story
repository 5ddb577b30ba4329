# A leader's disk fails while its broker is stopped. The broker starts without it, and gets a new topic.
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=1,2
produce t a
settle
stop b1
settle
fail-disk b1 /data/2
start b1
run 2s
elect preferred t-0
request produce b1 t-0 key=b
topic u assignment=1,2
produce u c
run 1s
