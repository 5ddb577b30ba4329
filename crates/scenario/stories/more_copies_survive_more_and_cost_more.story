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
   0.026058  order-service sends 1 record of three-0 to b1
   0.026058  order-service sends 1 record of five-0 to b1
   0.026432  b1 appends 0 of three-0: leo 1, hw 0, epoch 0
   0.026432  b1 appends 0 of five-0: leo 1, hw 0, epoch 0
   0.026635  b3 copies 0 of three-0: leo 1, hw 0, epoch 0
   0.026639  b5 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.026766  b2 copies 0 of three-0: leo 1, hw 0, epoch 0
   0.026768  b4 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.026888  b1 hears that b3 is at 1 of three-0 (knew 0)
   0.026888  b1 hears that b3 is at 0 of five-0 (knew -1)
   0.026897  b1 hears that b5 is at 1 of five-0 (knew 0)
   0.027091  b3 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.027184  b1 hears that b2 is at 1 of three-0 (knew 0)
   0.027184  b1 (leader) three-0: hw 0 → 1
   0.027184  b1 hears that b2 is at 0 of five-0 (knew -1)
   0.027188  b1 hears that b4 is at 1 of five-0 (knew 0)
   0.027344  b1 hears that b3 is at 1 of five-0 (knew 0)
   0.027518  b2 copies 0 of five-0: leo 1, hw 0, epoch 0
   0.027936  b1 hears that b2 is at 1 of five-0 (knew 0)
   0.027936  b1 (leader) five-0: hw 0 → 1
   0.027936  b1 answers the produce of order-service to three-0: NONE
   0.027936  b1 answers the produce of order-service to five-0: NONE
   0.028235  order-service is told: 1 record acknowledged, from 0 of three-0
   0.028235  order-service is told: 1 record acknowledged, from 0 of five-0
   0.527104  b5 (follower) five-0: hw 0 → 1
   0.527524  b4 (follower) five-0: hw 0 → 1
   0.527547  b3 (follower) three-0: hw 0 → 1
   0.527547  b3 (follower) five-0: hw 0 → 1
   0.528270  b2 (follower) three-0: hw 0 → 1
   0.528270  b2 (follower) five-0: hw 0 → 1
   0.528270    -- Record k0 has three copies in one topic, five in the other.
   0.548270  > stop b3
   0.548686  c1 three-0: isr 1,2,3 → 1,2
   0.548686  c1 five-0: isr 1,2,3,4,5 → 1,2,4,5
   0.548686  c1 fences b3
   0.549019  b3 stops
   0.549019  > produce three k1 from=order-service
   0.549019  > produce five k1 from=order-service
   0.554019  order-service sends 1 record of five-0 to b1
   0.554019  order-service sends 1 record of three-0 to b1
   0.554393  b1 appends 1 of three-0: leo 2, hw 1, epoch 0
   0.554393  b1 appends 1 of five-0: leo 2, hw 1, epoch 0
   0.554600  b5 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554727  b2 copies 1 of three-0: leo 2, hw 1, epoch 0
   0.554727  b2 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554729  b4 copies 1 of five-0: leo 2, hw 1, epoch 0
   0.554858  b1 hears that b5 is at 2 of five-0 (knew 1)
   0.555145  b1 hears that b2 is at 2 of three-0 (knew 1)
   0.555145  b1 (leader) three-0: hw 1 → 2
   0.555145  b1 hears that b2 is at 2 of five-0 (knew 1)
   0.555149  b1 hears that b4 is at 2 of five-0 (knew 1)
   0.555149  b1 (leader) five-0: hw 1 → 2
   0.555149  b1 answers the produce of order-service to five-0: NONE
   0.555149  b1 answers the produce of order-service to three-0: NONE
   0.555448  order-service is told: 1 record acknowledged, from 1 of five-0
   0.555448  order-service is told: 1 record acknowledged, from 1 of three-0
   1.055065  b5 (follower) five-0: hw 1 → 2
   1.055479  b2 (follower) three-0: hw 1 → 2
   1.055479  b2 (follower) five-0: hw 1 → 2
   1.055485  b4 (follower) five-0: hw 1 → 2
   1.055485    -- With one broker down, both topics accept k1.
   1.075485  > stop b2
   1.075960  c1 three-0: isr 1,2 → 1
   1.075960  c1 three-0: elr none → 2
   1.075960  c1 five-0: isr 1,2,4,5 → 1,4,5
   1.075960  c1 fences b2
   1.076340  b2 stops
   1.076340  > produce three k2 from=order-service
   1.076340  > produce five k2 from=order-service
   1.081340  order-service sends 1 record of three-0 to b1
   1.081340  order-service sends 1 record of five-0 to b1
   1.081714  b1 appends 2 of five-0: leo 3, hw 2, epoch 0
   1.081921  b5 copies 2 of five-0: leo 3, hw 2, epoch 0
   1.082050  b4 copies 2 of five-0: leo 3, hw 2, epoch 0
   1.082179  b1 hears that b5 is at 3 of five-0 (knew 2)
   1.082470  b1 hears that b4 is at 3 of five-0 (knew 2)
   1.082470  b1 (leader) five-0: hw 2 → 3
   1.082470  b1 answers the produce of order-service to three-0: NOT_ENOUGH_REPLICAS
   1.082470  b1 answers the produce of order-service to five-0: NONE
   1.082769  order-service is told: 1 record to three-0 failed, NOT_ENOUGH_REPLICAS
   1.082769  order-service is told: 1 record acknowledged, from 2 of five-0
   1.582386  b5 (follower) five-0: hw 2 → 3
   1.582806  b4 (follower) five-0: hw 2 → 3
   2.076340    -- With two brokers down, only the five-replica topic accepts k2.
