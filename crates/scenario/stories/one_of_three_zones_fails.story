# Two topics have three replicas each. When a zone fails, the one with a replica in every zone goes on, and the other refuses writes.
# Source: StripedReplicaPlacer; Partition.appendRecordsToLeader (NOT_ENOUGH_REPLICAS); KIP-36.
cluster brokers=4 racks=a,a,b,c
topic orders assignment=1,3,4 min.insync.replicas=2
topic payments assignment=2,1,3 min.insync.replicas=2
producer shop
producer till
produce orders o0 from=shop
produce payments p0 from=till
settle
run 6s
begin
say start "Four brokers are in three zones, which Kafka calls racks." "Both topics have three replicas and need two in sync. orders has one in each zone; payments has two in zone a."
focus orders-0 payments-0 racks
run 20ms
crash rack=a
say failed "Zone a fails, with brokers 1 and 2." "Both leaders were there. The controller is elsewhere, and waits for their sessions to end."
focus orders-0 payments-0 rack=a
expect b1 state=down
expect b2 state=down
run until orders-0 leader=3 isr=3,4
run until payments-0 leader=3 isr=3
run until b3.payments-0 role=leader isr=3
say elected "Broker 3 leads both partitions, and no record is lost." "Two replicas of orders are left in sync, but only one of payments."
focus orders-0 payments-0 b3 racks isr
expect orders-0 log=o0
expect payments-0 log=p0
run 1s
produce orders o1 from=shop
run until shop acknowledged=2
say written "orders accepts o1." "Brokers 3 and 4 both have it, in two different zones."
focus orders-0@1 payments-0 shop racks
run 100ms
produce payments p1 from=till
run 2s
say refused "payments refuses p1, and its producer keeps retrying." "One replica in sync is fewer than min.insync.replicas asks for. Two of its three copies failed together."
focus orders-0 payments-0 till racks
expect payments-0 leo=1
expect till acknowledged=1 failed=0
run 20ms
start rack=a
run until till acknowledged=2
settle
say end "Zone a is back, and p1 is written." "With broker.rack set, Kafka spreads a new topic over the zones by itself. It does not check replicas that you assign, or move existing ones."
focus orders-0 payments-0@1 racks
expect orders-0 isr=1,3,4
expect payments-0 isr=1,2,3 log=p0,p1
run 20ms
---
   0.000000    -- Four brokers are in three zones, which Kafka calls racks.
   0.020000  > crash rack=a
   0.020000  b1 crashes
   0.020000  b2 crashes
   0.020000    -- Zone a fails, with brokers 1 and 2.
   9.130227  c1 orders-0: isr 1,3,4 → 3,4
   9.130227  c1 orders-0: leader b1 → b3 in epoch 1, partition epoch 1
   9.130227  c1 payments-0: isr 2,1,3 → 2,3
   9.130227  c1 fences b1
   9.130479  b4 is follower of orders-0 in epoch 1: leo 1, hw 1
   9.130560  b3 is leader of orders-0 in epoch 1: leo 1, hw 1
   9.130749  b3 hears that b4 is at 1 of orders-0 (knew -1)
   9.140227  c1 payments-0: isr 2,3 → 3
   9.140227  c1 payments-0: elr none → 2
   9.140227  c1 payments-0: leader b2 → b3 in epoch 1, partition epoch 2
   9.140227  c1 fences b2
   9.140560  b3 is leader of payments-0 in epoch 1: leo 1, hw 1
   9.140560    -- Broker 3 leads both partitions, and no record is lost.
  10.140560  > produce orders o1 from=shop
  10.147095  shop sends 1 record of orders-0 to b3
  10.147574  b3 appends 1 of orders-0: leo 2, hw 1, epoch 1
  10.147790  b4 copies 1 of orders-0: leo 2, hw 1, epoch 1
  10.148060  b3 hears that b4 is at 2 of orders-0 (knew 1)
  10.148060  b3 (leader) orders-0: hw 1 → 2
  10.148060  b3 answers the produce of shop to orders-0: NONE
  10.148443  shop is told: 1 record acknowledged, from 1 of orders-0
  10.148443    -- orders accepts o1.
  10.248443  > produce payments p1 from=till
  10.254696  till sends 1 record of payments-0 to b3
  10.255042  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.342072  till sends 1 record of payments-0 to b3
  10.342418  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.517721  till sends 1 record of payments-0 to b3
  10.518067  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.648276  b4 (follower) orders-0: hw 1 → 2
  10.941831  till sends 1 record of payments-0 to b3
  10.942177  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  11.690411  till sends 1 record of payments-0 to b3
  11.690757  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  12.248443    -- payments refuses p1, and its producer keeps retrying.
  12.268443  > start rack=a
  12.268443  b1 starts
  12.268443  b2 starts
  12.268896  c1 registers b1, broker epoch 25
  12.268918  c1 payments-0: elr 2 → none
  12.268918  c1 registers b2, broker epoch 26
  12.280888  b1 is follower of orders-0 in epoch 1: leo 1, hw 1
  12.280888  b1 (follower) orders-0: hw 0 → 1
  12.280888  b1 is follower of payments-0 in epoch 1: leo 1, hw 1
  12.280888  b1 (follower) payments-0: hw 0 → 1
  12.281008  b2 is follower of payments-0 in epoch 1: leo 1, hw 1
  12.281008  b2 (follower) payments-0: hw 0 → 1
  12.281189  b3 hears that b1 is at 1 of orders-0 (knew -1)
  12.281189  b3 hears that b1 is at 1 of payments-0 (knew -1)
  12.281341  c1 unfences b1
  12.281392  b3 hears that b2 is at 1 of payments-0 (knew -1)
  12.281392  b1 copies 1 of orders-0: leo 2, hw 2, epoch 1
  12.281392  b1 (follower) orders-0: hw 1 → 2
  12.281483  c1 unfences b2
  12.281693  b3 hears that b1 is at 2 of orders-0 (knew 1)
  12.281693  b3 asks for isr 3,4 → 1,3,4 of orders-0
  12.281693  b3 asks for isr 3 → 1,3 of payments-0
  12.282109  c1 orders-0: isr 3,4 → 1,3,4
  12.282858  c1 payments-0: isr 3 → 1,3
  12.633892  till sends 1 record of payments-0 to b3
  12.634238  b3 appends 1 of payments-0: leo 2, hw 1, epoch 1
  12.634441  b1 copies 1 of payments-0: leo 2, hw 1, epoch 1
  12.634527  b2 copies 1 of payments-0: leo 2, hw 1, epoch 1
  12.634742  b3 hears that b1 is at 2 of payments-0 (knew 1)
  12.634911  b3 hears that b2 is at 2 of payments-0 (knew 1)
  12.634911  b3 asks for isr 1,3 → 1,2,3 of payments-0
  12.634911  b3 (leader) payments-0: hw 1 → 2
  12.634911  b3 answers the produce of till to payments-0: NONE
  12.635188  till is told: 1 record acknowledged, from 1 of payments-0
  12.635327  c1 payments-0: isr 1,3 → 1,2,3
  13.134945  b1 (follower) payments-0: hw 1 → 2
  13.135200  b2 (follower) payments-0: hw 1 → 2
  13.135200    -- Zone a is back, and p1 is written.
