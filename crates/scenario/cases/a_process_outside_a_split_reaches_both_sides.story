# The controller hears all brokers, so none is fenced. The leader drops the other side after replica.lag.time.max.ms.
# Source: Partition.maybeShrinkIsr; ReplicaManager.startup (checked every half of that time).
cluster brokers=4 racks=a,a,b,b
topic t assignment=1,2,3,4
begin
split rack=a b3,b4
produce t k
run until t-0 isr=1,2
expect time at=29.5s..45s
expect c1 FencedBrokerCount=0
heal
run until t-0 isr=1,2,3,4 max=35s
# Now the controller is on the other side.
isolate rack=a
run until t-0 leader=3 isr=3,4 max=11s
