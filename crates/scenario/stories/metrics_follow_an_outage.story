# Three replicas fail one after another, and each failure shows up in a more serious metric.
# Source: ReplicaManager (UnderReplicatedPartitions, UnderMinIsrPartitionCount); ControllerMetadataMetrics.
cluster brokers=3 replica.lag.time.max.ms=10000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed k0 from=order-service
settle
begin
say start "All three replicas are in sync, so there's nothing to alert on." "Open Inspect › Metrics to see the brokers' metrics over the course of this story."
expect b1 UnderReplicatedPartitions=0 UnderMinIsrPartitionCount=0 IsrShrinksPerSec=0
expect c1 OfflinePartitionsCount=0 PreferredReplicaImbalanceCount=0
run 1s
cut b3-b1:fetch
produce orders.placed k1 from=order-service
run until b1 UnderReplicatedPartitions=1
say under-replicated "Broker 3 can't fetch and has fallen out of sync." "The partition now counts towards UnderReplicatedPartitions. Broker 3's own MaxLag metric can stay at 0, because only fetch responses update it."
focus orders.placed-0 b3
show for 10ms
expect b3 MaxLag=0
run 5s
expect b1 IsrShrinksPerSec=1
stop b2
run until b2 state=down
say under-min-isr "Broker 2 stops too, leaving too few replicas in sync." "The partition now counts towards UnderMinIsrPartitionCount. Writes with acks=all are rejected, but consumers can still read committed records."
expect b1 UnderMinIsrPartitionCount=1
run 5s
stop b1
run until b1 state=down
say offline "Broker 1 stops as well, and the partition has no leader." "The partition now counts towards OfflinePartitionsCount. The under-replicated and under-min-ISR metrics miss it, because only leaders report them."
expect c1 OfflinePartitionsCount=1
expect b3 UnderReplicatedPartitions=0 UnderMinIsrPartitionCount=0
run 5s
heal b3-b1:fetch
start b2
run until b2.orders.placed-0 role=leader
run 3s
start b1
run until orders.placed-0 isr=1,2,3
settle
say imbalance "All brokers are back, but the preferred leader is a follower." "The partition counts towards PreferredReplicaImbalanceCount until the next preferred election."
expect c1 OfflinePartitionsCount=0 PreferredReplicaImbalanceCount=1
expect b2 UnderReplicatedPartitions=0
run 3s
---
   0.000000    -- All three replicas are in sync, so there's nothing to alert on.
   1.000000  > cut b3-b1:fetch
   1.000000  b1>b3:fetch is cut
   1.000000  b3>b1:fetch is cut
   1.000000  > produce orders.placed k1 from=order-service
   1.005000  order-service sends 1 record of orders.placed-0 to b1
   1.005374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   1.005708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   1.006126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
  14.394138  b1 asks for isr 1,2,3 → 1,2 of orders.placed-0
  14.394591  c1 orders.placed-0: isr 1,2,3 → 1,2
  14.394953  b1 has isr 1,2 of orders.placed-0
  14.394953  b1 (leader) orders.placed-0: hw 1 → 2
  14.394953  b1 answers the produce of order-service to orders.placed-0: NONE
  14.394953    -- Broker 3 can't fetch and has fallen out of sync.
  14.395252  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
  14.526012  b2 (follower) orders.placed-0: hw 1 → 2
  19.394953  > stop b2
  19.395428  c1 orders.placed-0: isr 1,2 → 1
  19.395428  c1 orders.placed-0: elr none → 2
  19.395428  c1 fences b2
  19.395808  b2 stops
  19.395808    -- Broker 2 stops too, leaving too few replicas in sync.
  24.395808  > stop b1
  24.396261  c1 lets b1 shut down
  24.396261  c1 orders.placed-0: isr 1 → none
  24.396261  c1 orders.placed-0: elr 2 → 1,2
  24.396261  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 3
  24.396594  b3 is offline of orders.placed-0 in epoch 1: leo 1, hw 1
  24.396623  b1 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  26.447891  c1 fences b1
  26.448253  b1 stops
  26.448253    -- Broker 1 stops as well, and the partition has no leader.
  28.631693  c1 fences b2
  31.448253  > heal b3-b1:fetch
  31.448253  b1>b3:fetch is whole
  31.448253  b3>b1:fetch is whole
  31.448253  > start b2
  31.448253  b2 starts
  31.448728  c1 registers b2, broker epoch 21
  31.449108  b2 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  31.449108  b2 (follower) orders.placed-0: hw 0 → 2
  31.461293  c1 unfences b2
  31.461293  c1 orders.placed-0: isr none → 2
  31.461293  c1 orders.placed-0: elr 1,2 → 1
  31.461293  c1 orders.placed-0: leader none → b2 in epoch 2, partition epoch 4
  31.461626  b3 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
  31.461673  b2 is leader of orders.placed-0 in epoch 2: leo 2, hw 2
  31.461987  b2 hears that b3 is at 1 of orders.placed-0 (knew -1)
  31.462276  b3 copies 1 of orders.placed-0: leo 2, hw 2, epoch 0
  31.462276  b3 (follower) orders.placed-0: hw 1 → 2
  31.462637  b2 hears that b3 is at 2 of orders.placed-0 (knew 1)
  31.462637  b2 asks for isr 2 → 2,3 of orders.placed-0
  31.463112  c1 orders.placed-0: isr 2 → 2,3
  31.463112  c1 orders.placed-0: elr 1 → none
  34.461673  > start b1
  34.461673  b1 starts
  34.462488  b1 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
  34.462488  b1 (follower) orders.placed-0: hw 0 → 2
  34.462877  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
  36.462941  c1 registers b1, broker epoch 25
  36.475386  c1 unfences b1
  36.966492  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  36.966967  c1 orders.placed-0: isr 2,3 → 1,2,3
  36.967347    -- All brokers are back, but the preferred leader is a follower.
