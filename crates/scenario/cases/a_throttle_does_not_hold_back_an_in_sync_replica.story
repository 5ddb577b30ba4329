# A replica in the ISR counts towards the throttle, but is not held back by it. The same replica is, once it has left the ISR.
# Source: ReplicaManager.shouldLeaderThrottle.
cluster brokers=2
topic t assignment=1,2 leader.replication.throttled.replicas=*
producer app
config broker b1 leader.replication.throttled.rate=1000
run 1s
begin
produce t k{n} count=3 size=1MB from=app
run until app acknowledged=3 max=200ms
crash b2
run until b1.t-0 isr=1
produce t late{n} count=2 size=1MB from=app
run 3s
start b2
run until b2 state=running
run 5s
expect b2.t-0 leo=3..4
expect t-0 isr=1 leo=5
config broker b1 leader.replication.throttled.rate=
run until t-0 isr=1,2 max=2s
