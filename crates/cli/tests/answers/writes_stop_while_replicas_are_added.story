# Source: Partition.effectiveMinIsr, which caps the minimum at the number of assigned replicas.
# ask: why shop
# must: raised its effective min\.insync\.replicas from 1 to 2
# must: or the minimum is lowered
cluster brokers=3
topic orders assignment=1 min.insync.replicas=2
producer shop
produce orders key=old{n} count=80 size=500KB from=shop
settle
begin
reassign orders-0 replicas=1,2,3 throttle=200KB/s
run 2s
produce orders new from=shop
run 20s
