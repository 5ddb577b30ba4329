# The leader has read the request and is appending it. A closed connection doesn't stop that.
# Source: ReplicaManager.appendRecords.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1 retries=0 request.timeout.ms=3000
produce orders w from=shop
settle
begin
slow-disk b1 by=5s
produce orders A from=shop
run 10s
expect shop failed=1
expect orders-0 log=w,A
