# An unthrottled reassignment takes half of the leader's bandwidth, and writes queue up.
# Expected: the first sentences name the bandwidth or the reassignment, and suggest a throttle.
# ask: why shop
# must: broker 1's outbound bandwidth \(2 MB/s\) is saturated.*\n.*throttle the reassignment of big-0
# must: \A(.*\n){0,5}.*(bandwidth|reassignment|throttl)
cluster brokers=3
topic big assignment=1,2
topic orders assignment=1,2
producer shop
produce big key=b{n} count=100 size=900KB
produce orders w from=shop
settle
bandwidth b1 2MB/s only=network
begin
produce orders key=m{n} count=500 rate=10 size=100KB from=shop
reassign big-0 replicas=1,3
run 20s
expect shop latency=2s..
