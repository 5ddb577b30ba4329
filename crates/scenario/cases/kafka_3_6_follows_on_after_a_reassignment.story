# The end of a reassignment raises the leader epoch and fences the Fetch that b2 has parked. b2 has to keep following.
# Source: AbstractFetcherThread.onPartitionFenced of 3.6.
cluster brokers=4 kafka=3.6
topic t assignment=3,2,1
produce t a
settle
begin
reassign t-0 replicas=3,2,4
run 5s
produce t b
run 5s
expect t-0 hw=2
