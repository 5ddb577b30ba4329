# A follower's disk is slow, and acks=all waits for it.
# Right: broker 3 has the response and is writing it; its disk adds 800 ms to each append.
# ask: why shop
# must: disk
# must-not: to broker 3 is (in flight|about to arrive)
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders A from=shop
settle
begin
slow-disk b3 by=800ms
produce orders B from=shop
run 300ms
expect shop acknowledged=1
