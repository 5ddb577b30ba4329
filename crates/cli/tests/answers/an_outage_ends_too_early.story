# The leader is restarted within its old session. It cannot register, so the partition is still unavailable.
# Expected: the outage stays on the list until the partition has a working leader, and `why` starts with the rejected registration.
# ask: explain
# must: (?s)start b1.*Unresolved
# ask: why b1
# must: \A(.*\n){0,3}.*can't register until its old session expires
cluster brokers=3
topic orders assignment=1,2,3
begin
crash b1
start b1
run 5s
expect orders-0 leader=1
