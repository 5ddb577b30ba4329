# The throttle of 750 KB/s is above the writer's 500 KB/s. But the in-sync follower's traffic counts against the leader's quota,
# so the new replica gets only the rest and falls behind.
cluster brokers=3
topic t assignment=1,2
producer app

produce t old{n} count=12 size=250KB from=app
settle
produce t new{n} count=76 size=250KB rate=2 from=app
reassign t-0 replicas=1,2,3 throttle=750KB/s
run 15s
expect t-0 isr=1,2 adding=3
run 15s
expect t-0 isr=1,2 adding=3
reassign t-0 replicas=1,2,3 throttle=20MB/s
run until t-0 isr=1,2,3
settle
expect b3.t-0 leo=88
