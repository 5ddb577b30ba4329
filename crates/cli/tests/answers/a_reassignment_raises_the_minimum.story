# Writes worked until the reassignment raised the effective minimum, so the caption must not say "still".
# ask: explain
# must: has too few
# must-not: still has too few
cluster brokers=3
topic t assignment=1 min.insync.replicas=2
slow b1-b2 by=1s
begin
produce t a
run 1s
reassign t-0 replicas=1,2
run 10s
