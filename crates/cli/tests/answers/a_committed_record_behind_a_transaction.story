# A is committed, but it lies behind the last stable offset.
# ask: explain
# must: Record A is safe.*\n.*read_committed consumers still have to wait for an earlier transaction
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer slow transactional.id=slow
producer shop
consumer audit isolation.level=read_committed
consume orders-0 by=audit
settle
transaction begin slow
produce orders S from=slow
settle
begin
produce orders A from=shop
run 5s
expect audit received=0
