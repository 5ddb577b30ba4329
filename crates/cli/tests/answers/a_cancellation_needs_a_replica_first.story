# The controller refuses to cancel a reassignment while only the replica that it adds is in sync.
# ask: why l-0
# must: then cancel the reassignment of l-0
cluster brokers=4
topic l assignment=1,2,3
produce l key=m{n} count=10 size=500KB
settle
begin
reassign l-0 replicas=4,2,3 throttle=100KB/s
run 5s
reassign l-0 replicas=1,2,3
run 2min
crash b1 b2 b3
run 15s
