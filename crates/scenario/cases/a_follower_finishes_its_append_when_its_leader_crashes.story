# The followers have received A, and finish appending it although the leader has crashed.
# Source: AbstractFetcherThread.processFetchRequest.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders warm from=shop
settle
begin
slow-disk b2 b3 by=200ms
produce orders A from=shop
run 100ms
crash b1
run 15s
expect shop lost=0
