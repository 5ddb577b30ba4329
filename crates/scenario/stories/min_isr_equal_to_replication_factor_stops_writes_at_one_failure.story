# When min.insync.replicas equals the replication factor, one broker going down stops all writes with acks=all.
# Source: Partition.appendRecordsToLeader (NOT_ENOUGH_REPLICAS); PartitionRegistration effective min ISR.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=3
producer order-service
produce orders.placed m0 from=order-service
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 isr=1,2,3 leo=1 hw=1
begin
say start "All three replicas are in sync." "To be on the safe side, this topic requires all three (min.insync.replicas=3). Broker 3 is about to be restarted."
focus orders.placed-0 order-service
run 20ms
stop b3
run until b3 state=down max=20s
say stopped "Only two replicas are in sync, which isn't enough." "Nothing more can be committed while the ISR is too small, so broker 3 still has every committed record. That makes it an eligible leader replica (ELR)."
expect orders.placed-0 leader=1 epoch=0 partition-epoch=1 isr=1,2 elr=3
request produce b1 orders.placed-0 value=refused acks=all as=all
run until all error=NOT_ENOUGH_REPLICAS
say refused "Record A, sent with acks=all, is rejected before it is written." "The ISR has two members but needs three, so the leader responds with NOT_ENOUGH_REPLICAS. The admin tool that sent the record doesn't retry."
focus orders.placed-0 isr
expect all base-offset=-1
expect orders.placed-0 leo=1
request produce b1 orders.placed-0 value=x1 acks=1 as=one
run until one error=NONE
say acks-1 "Record B is acknowledged, but not committed." "It was sent with acks=1, and the whole ISR has it. But the ISR is smaller than min.insync.replicas, so the high watermark stays at 1 and B can't be read."
focus orders.placed-0@1 high-watermark
show for 10ms
expect one base-offset=1
run 1s
expect b2.orders.placed-0 leo=2
expect orders.placed-0 leo=2 hw=1
label sent
produce orders.placed m2 from=order-service
run 3s
say retrying "The order service keeps retrying m2." "With too few in-sync replicas, m2 can't be written. The service's producer retries for two minutes, backing off for up to 1 s each time, while the application waits."
focus orders.placed-0 order-service
expect order-service sent=2 acknowledged=1 failed=0
start b3
run until orders.placed-0 isr=1,2,3 max=20s
say back "Broker 3 is back in the ISR, and B is committed." "The producer's next retry will succeed."
focus orders.placed-0@1 b3
show until orders.placed-0 hw=2
run until order-service acknowledged=2
expect time since=sent at=3s..14s
expect orders.placed-0@2 key=m2
say end "After the restart, m2 is finally written." "Stopping one broker was enough to block writes. With min.insync.replicas=2 they would have continued, and acks=all would still survive losing one broker."
focus orders.placed-0@2 order-service
settle
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2 elr= leo=3 hw=3
run 20ms
---
   0.000000    -- All three replicas are in sync.
   0.020000  > stop b3
   0.020416  c1 orders.placed-0: isr 1,2,3 → 1,2
   0.020416  c1 orders.placed-0: elr none → 3
   0.020416  c1 fences b3
   0.020749  b3 stops
   0.020749    -- Only two replicas are in sync, which isn't enough.
   0.020749  > request produce b1 orders.placed-0 value=refused acks=all as=all
   0.020749  admin sends 1 record of orders.placed-0 to b1
   0.021068  b1 answers the produce of admin to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.021323  admin has the answer to Produce
   0.021323    -- Record A, sent with acks=all, is rejected before it is written.
   0.021323  > request produce b1 orders.placed-0 value=x1 acks=1 as=one
   0.021323  admin sends 1 record of orders.placed-0 to b1
   0.021642  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.021642  b1 answers the produce of admin to orders.placed-0: NONE
   0.021897  admin has the answer to Produce
   0.021897    -- Record B is acknowledged, but not committed.
   0.021976  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.022394  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   1.021897  > produce orders.placed m2 from=order-service
   1.026897  order-service sends 1 record of orders.placed-0 to b1
   1.027271  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   1.112294  order-service sends 1 record of orders.placed-0 to b1
   1.112668  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   1.319785  order-service sends 1 record of orders.placed-0 to b1
   1.320159  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   1.726390  order-service sends 1 record of orders.placed-0 to b1
   1.726764  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   2.553711  order-service sends 1 record of orders.placed-0 to b1
   2.554085  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   3.424026  order-service sends 1 record of orders.placed-0 to b1
   3.424400  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   4.021897    -- The order service keeps retrying m2.
   4.021897  > start b3
   4.021897  b3 starts
   4.022646  b3 is follower of orders.placed-0 in epoch 0: leo 1, hw 1
   4.022646  b3 (follower) orders.placed-0: hw 0 → 1
   4.023102  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   4.023355  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   4.377428  order-service sends 1 record of orders.placed-0 to b1
   4.377802  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   5.267413  order-service sends 1 record of orders.placed-0 to b1
   5.267787  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   6.127070  order-service sends 1 record of orders.placed-0 to b1
   6.127444  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   6.977880  order-service sends 1 record of orders.placed-0 to b1
   6.978254  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   7.810674  order-service sends 1 record of orders.placed-0 to b1
   7.811048  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   8.632936  order-service sends 1 record of orders.placed-0 to b1
   8.633310  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   9.616860  order-service sends 1 record of orders.placed-0 to b1
   9.617234  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   9.931693  c1 fences b3
  10.024560  c1 registers b3, broker epoch 17
  10.036807  c1 unfences b3
  10.529283  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
  10.529736  c1 orders.placed-0: isr 1,2 → 1,2,3
  10.529736  c1 orders.placed-0: elr 3 → none
  10.529736    -- Broker 3 is back in the ISR, and B is committed.
  10.530098  b1 has isr 1,2,3 of orders.placed-0
  10.530098  b1 (leader) orders.placed-0: hw 1 → 2
  10.537768  b2 (follower) orders.placed-0: hw 1 → 2
  10.570477  order-service sends 1 record of orders.placed-0 to b1
  10.570851  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
  10.571054  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  10.571054  b3 (follower) orders.placed-0: hw 1 → 2
  10.571185  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  10.571307  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
  10.571603  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
  10.571603  b1 (leader) orders.placed-0: hw 2 → 3
  10.571603  b1 answers the produce of order-service to orders.placed-0: NONE
  10.571902  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
  10.571902    -- After the restart, m2 is finally written.
  11.071510  b3 (follower) orders.placed-0: hw 2 → 3
  11.071937  b2 (follower) orders.placed-0: hw 2 → 3
