# The replica is created again, reported, and copied from its leader.
cluster brokers=2 log.dirs=/data/1,/data/2
topic s assignment=1,2
topic t assignment=1,2
produce t a
run 1s
fail-disk b1 /data/2
settle
stop b1
replace-disk b1 /data/2
start b1
settle
expect t-0 leader=2 isr=1,2
expect b1.t-0 dir=/data/2 log=a
