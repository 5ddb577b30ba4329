# The failover takes longer than transaction.timeout.ms, so the coordinator aborts the transaction.
# ask: why app
# must: aborted .*transaction\.timeout\.ms
# must: Broker 2 is down
# ask: why
# must: aborted .*transaction\.timeout\.ms
cluster brokers=3
topic orders assignment=1,2,3/2,3,1 min.insync.replicas=2
producer app transactional.id=t1 transaction.timeout.ms=3000
begin
run 2s
transaction begin app
produce orders A partition=0 from=app
run 200ms
crash b2
produce orders B partition=1 from=app
transaction commit app
run 40s
