# Three replicas fail one after another, and each failure shows up in a more serious metric.
# Source: ReplicaManager (UnderReplicatedPartitions, UnderMinIsrPartitionCount); ControllerMetadataMetrics.
cluster brokers=3 replica.lag.time.max.ms=10000
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=k0 from=producer
settle
begin
say start "All three replicas are in sync, so there's nothing to alert on." "Open Inspect › Metrics to see the brokers' metrics over the course of this story."
expect b1 UnderReplicatedPartitions=0 UnderMinIsrPartitionCount=0 IsrShrinksPerSec=0
expect c1 OfflinePartitionsCount=0 PreferredReplicaImbalanceCount=0
run 1s
cut b3-b1:fetch
produce orders value=k1 from=producer
run until b1 UnderReplicatedPartitions=1
say under-replicated "Broker 3 can't fetch and has fallen out of sync." "The partition now counts towards UnderReplicatedPartitions. Broker 3's own MaxLag metric can stay at 0, because only fetch responses update it."
focus orders-0 b3
show for 10ms
expect b3 MaxLag=0
run 5s
expect b1 IsrShrinksPerSec=1
stop b2
run until b2 state=down
say under-min-isr "Broker 2 stops too, leaving too few replicas in sync." "The partition now counts towards UnderMinIsrPartitionCount. Writes with acks=all are rejected, but consumers can still read committed records."
ask metric "Next, the leader is stopped too. What happens to the total of UnderReplicatedPartitions across the running brokers?"
answer wrong "It stays at 1" "b1 UnderReplicatedPartitions=1 or b3 UnderReplicatedPartitions=1" "It would stay at 1 as long as there was a leader to count the partition." replace="stop b1" with="run 0s"
answer wrong "It rises" "b3 UnderReplicatedPartitions=2.." "The metric counts partitions rather than missing replicas, and this topic has only one partition."
answer right "It falls to 0" "b1 state=down and b3 UnderReplicatedPartitions=0" "Only leaders report this metric. Watch the controller's OfflinePartitionsCount as well."
expect b1 UnderMinIsrPartitionCount=1
run 5s
stop b1
run until b1 state=down
reveal
say offline "Broker 1 stops as well, and the partition has no leader." "The partition now counts towards OfflinePartitionsCount. The under-replicated and under-min-ISR metrics miss it, because only leaders report them."
expect c1 OfflinePartitionsCount=1
expect b3 UnderReplicatedPartitions=0 UnderMinIsrPartitionCount=0
run 5s
heal b3-b1:fetch
start b2
run until b2.orders-0 role=leader
run 3s
start b1
run until orders-0 isr=1,2,3
settle
say imbalance "All brokers are back, but the preferred leader is a follower." "The partition counts towards PreferredReplicaImbalanceCount until the next preferred election."
expect c1 OfflinePartitionsCount=0 PreferredReplicaImbalanceCount=1
expect b2 UnderReplicatedPartitions=0
run 3s
