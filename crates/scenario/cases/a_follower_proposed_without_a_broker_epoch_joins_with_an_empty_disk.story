# A restarted follower fetches before it has registered, so its leader proposes it with broker epoch -1. The controller does not
# check that epoch, and adds the follower to the ISR although it has lost its disk since.
# Source: ReplicationControlManager.ineligibleReplicasForIsr; Partition.isReplicaIsrEligible.
cluster brokers=3 controllers=3 replica.lag.time.max.ms=5000
topic t assignment=1,2,3 min.insync.replicas=2
hold b3>b1:fetch
request produce b1 t-0 key=a acks=1
run until t-0 isr=1,2
run 1s
crash b3
release all
hold b1>c1:alter-partition
start b3
run 2s
expect b3.t-0 leo=1
lose-disk b3
hold b3>b1:fetch
start b3
run until b3 state=running
release b1>c1:alter-partition
run until t-0 isr=1,2,3
expect b1.t-0 hw=1
expect b3.t-0 leo=0
