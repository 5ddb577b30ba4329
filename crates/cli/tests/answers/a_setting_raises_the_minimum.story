# Two in-sync replicas were enough until the minimum was raised, so the caption must not say "still".
# ask: explain
# must: has too few
# must-not: still has too few
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
crash b3
run 12s
begin
config topic t min.insync.replicas=3
run 2s
