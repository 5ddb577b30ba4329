# p12 is cut off. Its late InitProducerId raises the epoch before p13 has begun a transaction.
# ask: why p12 --at 15s
# must: is cut
# must-not: does(n't| not) exist
# ask: explain
# must: The coordinator has a newer epoch than “p13”
cluster brokers=3 transaction.state.log.num.partitions=1
topic t assignment=1,2,3
begin
producer p12 transactional.id=tx max.block.ms=30000
cut p12
run 31s
producer p13 transactional.id=tx
run 5s
heal all
run 30s
transaction begin p13
produce t a from=p13
transaction commit p13
run 10s
