# The follower's broker runs, and it had every record. Right: name the directory.
# ask: why orders-0 b2
# must: took /data/2 offline
# must-not: meets the conditions
cluster brokers=2 log.dirs=/data/1,/data/2
topic clicks assignment=1,2
topic orders assignment=1,2
begin
fail-disk b2 /data/2
produce orders B
run 5s
