# Two of three replicas are down. The manual says that `why` without a subject asks about "the cluster's problems".
# Expected: it starts with the problem that `explain` lists as unresolved.
# ask: why
# must: under-replicated|not in the ISR
cluster brokers=3
topic orders assignment=1,2,3
produce orders A
settle
begin
crash b2 b3
run 15s
expect orders-0 isr=1
