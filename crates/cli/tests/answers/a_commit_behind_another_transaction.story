# An earlier open transaction holds the last stable offset, so the consumer can't read the committed one.
# ask: explain
# must: read_committed consumers of orders-0 still have to wait
# must-not: No consumers are blocked
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer slow transactional.id=slow
producer quick transactional.id=quick
consumer audit isolation.level=read_committed
consume orders-0 by=audit
settle
transaction begin slow
produce orders S from=slow
settle
transaction begin quick
produce orders Q from=quick
settle
begin
transaction commit quick
run 5s
expect audit received=0
