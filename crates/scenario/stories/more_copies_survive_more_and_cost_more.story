# Three replicas keep accepting writes after one failure, and five survive more. Each extra replica adds network traffic and storage.
# Source: Partition.appendRecordsToLeader (min.insync.replicas); PartitionChangeBuilder.
cluster brokers=5
topic three assignment=1,2,3 min.insync.replicas=2
topic five assignment=1,2,3,4,5 min.insync.replicas=2
producer order-service enable.idempotence=false retries=0
begin
say start "One topic has three replicas, and the other has five." "Both have min.insync.replicas=2, and the producer uses acks=all."
focus three-0 five-0
run 20ms
produce three k0 from=order-service
produce five k0 from=order-service
settle
say cost "Record k0 has three copies in one topic, five in the other." "Each extra replica costs another network transfer and more disk space. You can see the byte counts under Inspect › Ledger › Costs."
focus three-0@0 five-0@0
show for 10ms
expect order-service acknowledged=2
run 20ms
stop b3
run until b3 state=down
produce three k1 from=order-service
produce five k1 from=order-service
settle
say one-down "With one broker down, both topics accept k1." "The topic with three replicas has two left in sync. With min.insync.replicas=2, it can't afford to lose another."
focus three-0@1 five-0@1
show for 10ms
expect order-service acknowledged=4
run 20ms
stop b2
run until b2 state=down
produce three k2 from=order-service
produce five k2 from=order-service
run 1s
say two-down "With two brokers down, only the five-replica topic accepts k2." "The other topic has too few in-sync replicas, so the write failed with NOT_ENOUGH_REPLICAS. Its committed records, k0 and k1, are still readable."
focus five-0@2 three-0
expect order-service acknowledged=5 failed=1
expect three-0 isr=1 leo=2 hw=2
expect five-0 isr=1,4,5 hw=3
run 20ms
---
   0.000000    -- One topic has three replicas, and the other has five.
   0.000221  b1 hears that b5 is at 0 of five-0 (knew -1)
   0.000278  b1 hears that b4 is at 0 of five-0 (knew -1)
   0.020000  > produce three k0 from=order-service
   0.020000  > produce five k0 from=order-service
   0.025673  order-service sends 1 record of three-0 to b1
   0.025673  order-service sends 1 record of five-0 to b1
   0.026047  b1 appends 0 of three-0: leo 1, hw 0, epoch 0
   0.026047  b1 appends 0 of five-0: leo 1, hw 0, epoch 0
   0.026250  b3 copies 0 of three-0: leo 1, hw 0, epoch 0
   0.026254  b5 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.026381  b2 copies 0 of three-0: leo 1, hw 0, epoch 0
   0.026383  b4 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.026503  b1 hears that b3 is at 1 of three-0 (knew 0)
   0.026503  b1 hears that b3 is at 0 of five-0 (knew -1)
   0.026512  b1 hears that b5 is at 1 of five-0 (knew 0)
   0.026706  b3 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.026799  b1 hears that b2 is at 1 of three-0 (knew 0)
   0.026799  b1 (leader) three-0: hw 0 → 1
   0.026799  b1 hears that b2 is at 0 of five-0 (knew -1)
   0.026803  b1 hears that b4 is at 1 of five-0 (knew 0)
   0.026959  b1 hears that b3 is at 1 of five-0 (knew 0)
   0.027133  b2 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.027551  b1 hears that b2 is at 1 of five-0 (knew 0)
   0.027551  b1 (leader) five-0: hw 0 → 1
   0.027551  b1 answers the produce of order-service to three-0: NONE
   0.027551  b1 answers the produce of order-service to five-0: NONE
   0.027850  order-service is told: 1 record acknowledged, from 0 of three-0
   0.027850  order-service is told: 1 record acknowledged, from 0 of five-0
   0.526719  b5 (follower) five-0: hw 0 → 1
   0.527139  b4 (follower) five-0: hw 0 → 1
   0.527162  b3 (follower) three-0: hw 0 → 1
   0.527162  b3 (follower) five-0: hw 0 → 1
   0.527885  b2 (follower) three-0: hw 0 → 1
   0.527885  b2 (follower) five-0: hw 0 → 1
   0.527885    -- Record k0 has three copies in one topic, five in the other.
   0.547885  > stop b3
   0.548301  c1 three-0: isr 1,2,3 → 1,2
   0.548301  c1 five-0: isr 1,2,3,4,5 → 1,2,4,5
   0.548301  c1 fences b3
   0.548634  b3 stops
   0.548634  > produce three k1 from=order-service
   0.548634  > produce five k1 from=order-service
   0.553634  order-service sends 1 record of five-0 to b1
   0.553634  order-service sends 1 record of three-0 to b1
   0.554008  b1 appends 1 of three-0: leo 2, hw 1, epoch 0
   0.554008  b1 appends 1 of five-0: leo 2, hw 1, epoch 0
   0.554215  b5 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554342  b2 copies 1 of three-0: leo 2, hw 1, epoch 0
   0.554342  b2 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554344  b4 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554473  b1 hears that b5 is at 2 of five-0 (knew 1)
   0.554760  b1 hears that b2 is at 2 of three-0 (knew 1)
   0.554760  b1 (leader) three-0: hw 1 → 2
   0.554760  b1 hears that b2 is at 2 of five-0 (knew 1)
   0.554764  b1 hears that b4 is at 2 of five-0 (knew 1)
   0.554764  b1 (leader) five-0: hw 1 → 2
   0.554764  b1 answers the produce of order-service to five-0: NONE
   0.554764  b1 answers the produce of order-service to three-0: NONE
   0.555063  order-service is told: 1 record acknowledged, from 1 of five-0
   0.555063  order-service is told: 1 record acknowledged, from 1 of three-0
   1.054680  b5 (follower) five-0: hw 1 → 2
   1.055094  b2 (follower) three-0: hw 1 → 2
   1.055094  b2 (follower) five-0: hw 1 → 2
   1.055100  b4 (follower) five-0: hw 1 → 2
   1.055100    -- With one broker down, both topics accept k1.
   1.075100  > stop b2
   1.075575  c1 three-0: isr 1,2 → 1
   1.075575  c1 three-0: elr none → 2
   1.075575  c1 five-0: isr 1,2,4,5 → 1,4,5
   1.075575  c1 fences b2
   1.075955  b2 stops
   1.075955  > produce three k2 from=order-service
   1.075955  > produce five k2 from=order-service
   1.080955  order-service sends 1 record of three-0 to b1
   1.080955  order-service sends 1 record of five-0 to b1
   1.081329  b1 appends 2 of five-0: leo 3, hw 2, epoch 0
   1.081536  b5 copies 2 of five-0: leo 3, hw 2, epoch 0
   1.081665  b4 copies 2 of five-0: leo 3, hw 2, epoch 0
   1.081794  b1 hears that b5 is at 3 of five-0 (knew 2)
   1.082085  b1 hears that b4 is at 3 of five-0 (knew 2)
   1.082085  b1 (leader) five-0: hw 2 → 3
   1.082085  b1 answers the produce of order-service to three-0: NOT_ENOUGH_REPLICAS
   1.082085  b1 answers the produce of order-service to five-0: NONE
   1.082384  order-service is told: 1 record to three-0 failed, NOT_ENOUGH_REPLICAS
   1.082384  order-service is told: 1 record acknowledged, from 2 of five-0
   1.582001  b5 (follower) five-0: hw 2 → 3
   1.582421  b4 (follower) five-0: hw 2 → 3
   2.075955    -- With two brokers down, only the five-replica topic accepts k2.
