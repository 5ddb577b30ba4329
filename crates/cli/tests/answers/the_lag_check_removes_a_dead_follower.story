# The leader's lag check removes the dead follower long before its session expires.
# ask: explain
# must: until its session expires or the leader.s lag check
# must-not: only removes
cluster brokers=3 replica.lag.time.max.ms=2000
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders k{n} count=100 rate=10
run 1s
begin
crash b3
run 5s
expect orders-0 isr=1,2
