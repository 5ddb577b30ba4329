# No election takes an offline replica. After a repair and a restart, it leads again with its records.
cluster brokers=1 log.dirs=/data/1,/data/2
topic s assignment=1
topic t assignment=1
produce t a
run 1s
fail-disk b1 /data/2
settle
elect unclean t-0
settle
expect t-0 leader=none
repair-disk b1 /data/2
run 1s
expect t-0 leader=none
stop b1
settle
start b1
settle
expect t-0 leader=1 log=a
