# Five batches are in flight when the first is rejected. That leaves a gap in the sequence, so the other four are rejected too, and all five are retried in order.
# Source: ProducerAppendInfo.checkSequence; RecordAccumulator.shouldStopDrainBatchesForPartition; KIP-98.
cluster brokers=3 replica.lag.time.max.ms=3000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service linger.ms=0
produce orders.placed w0 from=order-service
settle
run 700ms
cut b2-b1
cut b3-b1
request produce b1 orders.placed-0 value=x acks=1 as=alone
run until b1.orders.placed-0 isr=1 max=10s
expect orders.placed-0 leo=2 hw=1
begin
say start "Broker 1 is alone in the ISR, which is one replica short." "The followers can't reach broker 1 and are missing an earlier record, A. With min.insync.replicas=2, a leader on its own rejects all writes with acks=all."
focus orders.placed-0 order-service
hold order-service>b1
run 20ms
produce orders.placed p1 from=order-service
produce orders.placed p2 from=order-service
produce orders.placed p3 from=order-service
produce orders.placed p4 from=order-service
produce orders.placed p5 from=order-service
produce orders.placed p6 from=order-service
run 20ms
say sent "Records p1 to p5 are in flight, and none is written yet." "They are being held in order, with p1 at the front. Record p6 has to wait, because max.in.flight.requests.per.connection is 5."
focus orders.placed-0 order-service
step order-service>b1
run 20ms
say refused "Record p1 needs a retry, while p2 to p5 are still held." "The leader rejected p1 because there are too few in-sync replicas for acks=all. The retry will queue up behind the other four records."
focus orders.placed-0 order-service
expect orders.placed-0 leo=2
heal b2-b1
heal b3-b1
run until orders.placed-0 isr=1,2,3 max=60s
say healed "The controller has expanded the ISR to brokers 1, 2 and 3." "The leader doesn't know yet about broker 2, which joined last. Records p1 to p5 are still held. Without sequence numbers, the retry of p1 would be written last."
expect orders.placed-0 leo=2 hw=2
release order-service>b1
run until b1.orders.placed-0 leo=3
say gap "Broker 1 writes p1 first, after rejecting p2 to p5." "Those four arrived before p1, while sequence number 1 was still missing. Record p2 is marked for retry, and the three crosses are the other rejections."
focus orders.placed-0@2 order-service sequences
expect orders.placed-0@2 key=p1 sequence=1
run until order-service acknowledged=7 max=20s
say in-turn "Records p2 to p6 follow in sequence order." "A batch is retried only when it has the lowest outstanding sequence number."
focus orders.placed-0@7 sequences
expect orders.placed-0@3 key=p2 sequence=2
expect orders.placed-0@4 key=p3 sequence=3
expect orders.placed-0@5 key=p4 sequence=4
expect orders.placed-0@6 key=p5 sequence=5
expect orders.placed-0@7 key=p6 sequence=6
expect orders.placed-0 leo=8
expect order-service sent=7 acknowledged=7 failed=0 producer-epoch=0
settle
say end "All six records are stored once, in the order they were sent." "The application saw no errors. The limit is five requests in flight because the leader remembers each producer's last five batches."
focus orders.placed-0 order-service
show for 10ms
run 20ms
---
   0.000000    -- Broker 1 is alone in the ISR, which is one replica short.
   0.000000  > hold order-service>b1
   0.000000  order-service>b1 is held
   0.020000  > produce orders.placed p1 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p2 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p3 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p4 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p5 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p6 from=order-service
   0.040000    -- Records p1 to p5 are in flight, and none is written yet.
   0.040000  > step order-service>b1
   0.040000  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.060000    -- Record p1 needs a retry, while p2 to p5 are still held.
   0.060000  > heal b2-b1
   0.060000  b1>b2 is whole
   0.060000  b2>b1 is whole
   0.060000  > heal b3-b1
   0.060000  b1>b3 is whole
   0.060000  b3>b1 is whole
   0.125023  order-service sends 1 record of orders.placed-0 to b1
   3.266155  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   3.266408  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   3.266408  b1 asks for isr 1 → 1,3 of orders.placed-0
   3.266861  c1 orders.placed-0: isr 1 → 1,3
   3.266861  c1 orders.placed-0: elr 2,3 → none
   3.267223  b1 has isr 1,3 of orders.placed-0
   3.267223  b1 (leader) orders.placed-0: hw 1 → 2
   3.274408  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   3.274826  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   3.274826  b1 asks for isr 1,3 → 1,2,3 of orders.placed-0
   3.275279  c1 orders.placed-0: isr 1,3 → 1,2,3
   3.275279    -- The controller has expanded the ISR to brokers 1, 2 and 3.
   3.275279  > release order-service>b1
   3.275279  order-service>b1 is whole
   3.275279  b1 answers the produce of order-service to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   3.275354  b1 answers the produce of order-service to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   3.275429  b1 answers the produce of order-service to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   3.275504  b1 answers the produce of order-service to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   3.275579  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275579    -- Broker 1 writes p1 first, after rejecting p2 to p5.
   3.275782  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275782  b3 (follower) orders.placed-0: hw 1 → 2
   3.275913  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275913  b2 (follower) orders.placed-0: hw 1 → 2
   3.276035  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   3.276331  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   3.276331  b1 (leader) orders.placed-0: hw 2 → 3
   3.276331  b1 answers the produce of order-service to orders.placed-0: NONE
   3.276630  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
   3.378987  order-service sends 1 record of orders.placed-0 to b1
   3.379361  b1 appends 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.379564  b3 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.379564  b3 (follower) orders.placed-0: hw 2 → 3
   3.379695  b2 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.379695  b2 (follower) orders.placed-0: hw 2 → 3
   3.379817  b1 hears that b3 is at 4 of orders.placed-0 (knew 3)
   3.380113  b1 hears that b2 is at 4 of orders.placed-0 (knew 3)
   3.380113  b1 (leader) orders.placed-0: hw 3 → 4
   3.380113  b1 answers the produce of order-service to orders.placed-0: NONE
   3.380412  order-service is told: 1 record acknowledged, from 3 of orders.placed-0
   3.387938  order-service sends 1 record of orders.placed-0 to b1
   3.388312  b1 appends 4 of orders.placed-0: leo 5, hw 4, epoch 0
   3.388515  b3 copies 4 of orders.placed-0: leo 5, hw 4, epoch 0
   3.388515  b3 (follower) orders.placed-0: hw 3 → 4
   3.388646  b2 copies 4 of orders.placed-0: leo 5, hw 4, epoch 0
   3.388646  b2 (follower) orders.placed-0: hw 3 → 4
   3.388768  b1 hears that b3 is at 5 of orders.placed-0 (knew 4)
   3.389064  b1 hears that b2 is at 5 of orders.placed-0 (knew 4)
   3.389064  b1 (leader) orders.placed-0: hw 4 → 5
   3.389064  b1 answers the produce of order-service to orders.placed-0: NONE
   3.389363  order-service is told: 1 record acknowledged, from 4 of orders.placed-0
   3.392482  order-service sends 1 record of orders.placed-0 to b1
   3.392856  b1 appends 5 of orders.placed-0: leo 6, hw 5, epoch 0
   3.393059  b3 copies 5 of orders.placed-0: leo 6, hw 5, epoch 0
   3.393059  b3 (follower) orders.placed-0: hw 4 → 5
   3.393190  b2 copies 5 of orders.placed-0: leo 6, hw 5, epoch 0
   3.393190  b2 (follower) orders.placed-0: hw 4 → 5
   3.393312  b1 hears that b3 is at 6 of orders.placed-0 (knew 5)
   3.393608  b1 hears that b2 is at 6 of orders.placed-0 (knew 5)
   3.393608  b1 (leader) orders.placed-0: hw 5 → 6
   3.393608  b1 answers the produce of order-service to orders.placed-0: NONE
   3.393907  order-service sends 1 record of orders.placed-0 to b1
   3.393907  order-service sends 1 record of orders.placed-0 to b1
   3.393907  order-service is told: 1 record acknowledged, from 5 of orders.placed-0
   3.394281  b1 appends 6 of orders.placed-0: leo 7, hw 6, epoch 0
   3.394484  b3 copies 6 of orders.placed-0: leo 7, hw 6, epoch 0
   3.394484  b3 (follower) orders.placed-0: hw 5 → 6
   3.394615  b2 copies 6 of orders.placed-0: leo 7, hw 6, epoch 0
   3.394615  b2 (follower) orders.placed-0: hw 5 → 6
   3.394737  b1 hears that b3 is at 7 of orders.placed-0 (knew 6)
   3.395033  b1 hears that b2 is at 7 of orders.placed-0 (knew 6)
   3.395033  b1 (leader) orders.placed-0: hw 6 → 7
   3.395033  b1 answers the produce of order-service to orders.placed-0: NONE
   3.395108  b1 appends 7 of orders.placed-0: leo 8, hw 7, epoch 0
   3.395311  b3 copies 7 of orders.placed-0: leo 8, hw 7, epoch 0
   3.395311  b3 (follower) orders.placed-0: hw 6 → 7
   3.395332  order-service is told: 1 record acknowledged, from 6 of orders.placed-0
   3.395442  b2 copies 7 of orders.placed-0: leo 8, hw 7, epoch 0
   3.395442  b2 (follower) orders.placed-0: hw 6 → 7
   3.395564  b1 hears that b3 is at 8 of orders.placed-0 (knew 7)
   3.395860  b1 hears that b2 is at 8 of orders.placed-0 (knew 7)
   3.395860  b1 (leader) orders.placed-0: hw 7 → 8
   3.395860  b1 answers the produce of order-service to orders.placed-0: NONE
   3.396159  order-service is told: 1 record acknowledged, from 7 of orders.placed-0
   3.396159    -- Records p2 to p6 follow in sequence order.
   3.895767  b3 (follower) orders.placed-0: hw 7 → 8
   3.896194  b2 (follower) orders.placed-0: hw 7 → 8
   3.896194    -- All six records are stored once, in the order they were sent.
