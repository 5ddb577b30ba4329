# Two topics have three replicas each. When a zone fails, the topic with a replica in every zone keeps accepting writes, and the other rejects them.
# Source: StripedReplicaPlacer; Partition.appendRecordsToLeader (NOT_ENOUGH_REPLICAS); KIP-36.
cluster brokers=4 racks=a,a,b,c
topic orders assignment=2,3,4 min.insync.replicas=2
topic payments assignment=1,2,3 min.insync.replicas=2
producer shop
producer till
produce orders o0 from=shop
produce payments p0 from=till
settle
run 6s
begin
say start "Four brokers span three zones, which Kafka calls racks." "Both topics have three replicas, all in sync. The orders topic has one in each zone, while payments has two in zone a."
focus orders-0 payments-0 racks
run 20ms
crash rack=a
say failed "Zone a goes down, taking brokers 1 and 2 with it." "Both leaders were in that zone. They won't be replaced until their sessions expire."
focus orders-0 payments-0 rack=a
expect b1 state=down
expect b2 state=down
run until orders-0 leader=3 isr=3,4
run until payments-0 leader=3 isr=3
run until b3.payments-0 role=leader isr=3
say elected "Broker 3 now leads both partitions, with no data lost." "The orders topic still has two in-sync replicas, but payments has only one."
focus orders-0 payments-0 b3 racks isr
expect orders-0 log=o0
expect payments-0 log=p0
run 1s
produce orders o1 from=shop
run until shop acknowledged=2
say written "The orders topic accepts o1." "The record is on brokers 3 and 4, which are in different zones."
focus orders-0@1 payments-0 shop racks
run 100ms
produce payments p1 from=till
run 2s
say refused "The payments topic rejects p1, and its producer keeps retrying." "One in-sync replica isn't enough to satisfy min.insync.replicas. Two of the topic's three replicas failed together."
focus payments-0 orders-0 till racks
expect payments-0 leo=1
expect till acknowledged=1 failed=0
run 20ms
start rack=a
run until till acknowledged=2
settle
say end "Zone a is back, and p1 is written." "If broker.rack is set, Kafka spreads new topics across zones automatically. However, it doesn't check manual assignments or move existing replicas."
focus payments-0@1 orders-0 racks
expect orders-0 isr=2,3,4
expect payments-0 isr=1,2,3 log=p0,p1
run 20ms
---
   0.000000    -- Four brokers span three zones, which Kafka calls racks.
   0.020000  > crash rack=a
   0.020000  b1 crashes
   0.020000  b2 crashes
   0.020000    -- Zone a goes down, taking brokers 1 and 2 with it.
   9.130109  c1 payments-0: isr 1,2,3 → 2,3
   9.130109  c1 payments-0: leader b1 → b2 in epoch 1, partition epoch 1
   9.130109  c1 fences b1
   9.130442  b3 is follower of payments-0 in epoch 1: leo 1, hw 1
   9.140109  c1 orders-0: isr 2,3,4 → 3,4
   9.140109  c1 orders-0: leader b2 → b3 in epoch 1, partition epoch 1
   9.140109  c1 payments-0: isr 2,3 → 3
   9.140109  c1 payments-0: elr none → 2
   9.140109  c1 payments-0: leader b2 → b3 in epoch 2, partition epoch 2
   9.140109  c1 fences b2
   9.140361  b4 is follower of orders-0 in epoch 1: leo 1, hw 1
   9.140442  b3 is leader of orders-0 in epoch 1: leo 1, hw 1
   9.140442  b3 is leader of payments-0 in epoch 2: leo 1, hw 1
   9.140442    -- Broker 3 now leads both partitions, with no data lost.
   9.140631  b3 hears that b4 is at 1 of orders-0 (knew -1)
  10.140442  > produce orders o1 from=shop
  10.146792  shop sends 1 record of orders-0 to b3
  10.147271  b3 appends 1 of orders-0: leo 2, hw 1, epoch 1
  10.147487  b4 copies 1 of orders-0: leo 2, hw 1, epoch 1
  10.147757  b3 hears that b4 is at 2 of orders-0 (knew 1)
  10.147757  b3 (leader) orders-0: hw 1 → 2
  10.147757  b3 answers the produce of shop to orders-0: NONE
  10.148140  shop is told: 1 record acknowledged, from 1 of orders-0
  10.148140    -- The orders topic accepts o1.
  10.248140  > produce payments p1 from=till
  10.255253  till sends 1 record of payments-0 to b3
  10.255599  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.342629  till sends 1 record of payments-0 to b3
  10.342975  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.518278  till sends 1 record of payments-0 to b3
  10.518624  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  10.647973  b4 (follower) orders-0: hw 1 → 2
  10.942388  till sends 1 record of payments-0 to b3
  10.942734  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  11.690968  till sends 1 record of payments-0 to b3
  11.691314  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  12.248140    -- The payments topic rejects p1, and its producer keeps retrying.
  12.268140  > start rack=a
  12.268140  b1 starts
  12.268140  b2 starts
  12.268593  c1 registers b1, broker epoch 25
  12.268615  c1 payments-0: elr 2 → none
  12.268615  c1 registers b2, broker epoch 26
  12.268955  b1 is follower of payments-0 in epoch 2: leo 1, hw 1
  12.268955  b1 (follower) payments-0: hw 0 → 1
  12.268995  b2 is follower of orders-0 in epoch 1: leo 1, hw 1
  12.268995  b2 (follower) orders-0: hw 0 → 1
  12.268995  b2 is follower of payments-0 in epoch 2: leo 1, hw 1
  12.268995  b2 (follower) payments-0: hw 0 → 1
  12.269256  b3 hears that b1 is at 1 of payments-0 (knew -1)
  12.269379  b3 hears that b2 is at 1 of orders-0 (knew -1)
  12.269379  b3 hears that b2 is at 1 of payments-0 (knew -1)
  12.269668  b2 copies 1 of orders-0: leo 2, hw 2, epoch 1
  12.269668  b2 (follower) orders-0: hw 1 → 2
  12.270052  b3 hears that b2 is at 2 of orders-0 (knew 1)
  12.281038  c1 unfences b1
  12.281180  c1 unfences b2
  12.634449  till sends 1 record of payments-0 to b3
  12.634795  b3 answers the produce of till to payments-0: NOT_ENOUGH_REPLICAS
  12.769760  b3 asks for isr 3 → 1,3 of payments-0
  12.770176  c1 payments-0: isr 3 → 1,3
  12.770725  b3 asks for isr 3,4 → 2,3,4 of orders-0
  12.770725  b3 asks for isr 1,3 → 1,2,3 of payments-0
  12.771141  c1 orders-0: isr 3,4 → 2,3,4
  12.771890  c1 payments-0: isr 1,3 → 1,2,3
  13.562727  till sends 1 record of payments-0 to b3
  13.563073  b3 appends 1 of payments-0: leo 2, hw 1, epoch 2
  13.563276  b1 copies 1 of payments-0: leo 2, hw 1, epoch 2
  13.563362  b2 copies 1 of payments-0: leo 2, hw 1, epoch 2
  13.563577  b3 hears that b1 is at 2 of payments-0 (knew 1)
  13.563746  b3 hears that b2 is at 2 of payments-0 (knew 1)
  13.563746  b3 (leader) payments-0: hw 1 → 2
  13.563746  b3 answers the produce of till to payments-0: NONE
  13.564023  till is told: 1 record acknowledged, from 1 of payments-0
  14.063780  b1 (follower) payments-0: hw 1 → 2
  14.064035  b2 (follower) payments-0: hw 1 → 2
  14.064035    -- Zone a is back, and p1 is written.
