# Once wrong: One copy, a minimum of two, and acks=all succeeds. Nothing says why. Right: since 3.7 the minimum is
# capped at the number of replicas; before, the write was refused.
# ask: why single-0 0
# must: min\.insync\.replicas
# must: min\.insync\.replicas=2 is treated as 1
cluster brokers=3
topic single assignment=1 min.insync.replicas=2
begin
produce single a acks=all
run 2s
expect producer acknowledged=1
