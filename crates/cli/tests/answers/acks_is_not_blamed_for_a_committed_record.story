# Every replica had A, so acks=all would have changed nothing.
# ask: why shop
# must: even though it had been committed
# must-not: acks=1
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders A from=shop
settle
run 1s
begin
power-loss b1 b2 b3
run 12s
start b1 b2 b3
run 15s
