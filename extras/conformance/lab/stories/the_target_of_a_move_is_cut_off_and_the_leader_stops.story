# A move waits for a new replica that cannot fetch. The leader stops, the new leader can be reached, and the move ends.
# Lab: broker.heartbeat.interval.ms=1000
cluster brokers=4
topic t assignment=1,2,3 min.insync.replicas=2
produce t a{n} count=3
settle
expect t-0 leader=1 epoch=0 replicas=1,2,3 isr=1,2,3 leo=3 hw=3 log=a0,a1,a2
cut b4-b1
reassign t-0 replicas=4,3,1
run 2s
stop b1
settle
expect t-0 leader=3 epoch=2 replicas=4,3,1 isr=3,4 leo=3 hw=3 log=a0,a1,a2
