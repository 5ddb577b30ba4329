# A disk fails under a running broker. Its replica is taken away and given back while the broker keeps running.
cluster brokers=2 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200
topic s assignment=1,2
topic t assignment=2,1
produce t a
settle
fail-disk b1 /data/2
run until t-0 isr=2
reassign t-0 replicas=2
run 1s
reassign t-0 replicas=2,1
run 3s
produce t b
run 1s
