# The broker starts without it, and creates its replicas nowhere else. A new topic goes to the other directory.
cluster brokers=2 log.dirs=/data/1,/data/2
topic s assignment=2,1
topic t assignment=2,1
produce t a
run 1s
fail-disk b1 /data/2
settle
stop b1
settle
start b1
settle
topic u assignment=1,2
request fetch b1 t-0 offset=0
settle
expect t-0 isr=2
expect b1.u-0 dir=/data/1
