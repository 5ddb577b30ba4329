# The first directory has the metadata log, so the broker halts, and does not start without it.
cluster brokers=2 log.dirs=/data/1,/data/2
topic t assignment=1,2
produce t a
run 1s
fail-disk b1 /data/1
settle
expect t-0 leader=2
start b1
settle
expect b1 state=down
