# When a produce response is lost, an idempotent producer resends the batch. The leader recognises the retry and keeps one copy, at the original offset.
# Source: UnifiedLog.analyzeAndValidateProducerState; Sender.canRetry; KIP-98. The twin of response_lost_record_kept.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed w0 from=order-service
settle
run 700ms
expect orders.placed-0 leader=1 isr=1,2,3 leo=1 hw=1
expect order-service producer-id=0 producer-epoch=0
begin
say start "An idempotent producer gives each record a sequence number." "The #0 below w0 is that record's sequence number. By default, the Java producer counts from 0 in each partition, under a producer ID that it gets from a broker."
focus orders.placed-0@0 order-service sequences
run 20ms
produce orders.placed k1 from=order-service
run until b1.orders.placed-0 leo=2
say numbered "Record k1 has sequence number 1." "The #1 below the key is assigned by the producer. The 1 above the log is the offset, which is assigned by the leader."
focus orders.placed-0@1 sequences
expect orders.placed-0@1 key=k1 producer-id=0 producer-epoch=0 sequence=1
lose b1>order-service
run until orders.placed-0 hw=2
say committed "Record k1 is committed, and the response is on its way." "That response will be lost. However, the leader remembers the sequence numbers and offsets of each producer's last five batches."
focus orders.placed-0@1 sequences
run until order-service acknowledged=2
say recognised "Record k1 is acknowledged and stored only once." "The producer retried and got a response on the second attempt. The leader already had sequence number 1 in its log, so it didn't write k1 again."
focus orders.placed-0@1 order-service sequences
expect orders.placed-0 leo=2 hw=2
expect order-service sent=2 acknowledged=2 failed=0 producer-epoch=0
expect b2.orders.placed-0 leo=2
settle
run 600ms
produce orders.placed k2 from=order-service
run until b1.orders.placed-0 leo=3
say again "Record k2 has sequence number 2." "Its response will be lost too, and this time broker 1 will crash before the retry."
focus orders.placed-0@2 sequences
lose b1>order-service
run until orders.placed-0 hw=3
crash b1
run until orders.placed-0 leader=2 max=20s
say elected "The new leader, broker 2, has k2 and its sequence number." "Sequence numbers are stored with the records, so every replica has them."
focus orders.placed-0@2 b2 sequences
show for 5ms
run until order-service acknowledged=3 max=20s
say still-once "Broker 2 acknowledges k2 without storing a duplicate." "The retry succeeded even though broker 1 is still down. Broker 2 already had sequence number 2 in its log, so it recognised the batch as a retry."
focus orders.placed-0@2 order-service sequences
expect orders.placed-0@2 key=k2 sequence=2 epoch=0
expect orders.placed-0 leo=3 hw=3
expect order-service sent=3 acknowledged=3 failed=0 producer-epoch=0
run 20ms
say end "Records k1 and k2 are each stored once." "Both were sent twice. If the application called send() again, though, that would be a new record with a new sequence number."
focus orders.placed-0@1 orders.placed-0@2
---
   0.000000    -- An idempotent producer gives each record a sequence number.
   0.020000  > produce orders.placed k1 from=order-service
   0.025000  order-service sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025374    -- Record k1 has sequence number 1.
   0.025374  > lose b1>order-service
   0.025374  b1>order-service is about to lose the next message
   0.025577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.026126  b1 (leader) orders.placed-0: hw 1 → 2
   0.026126  b1 answers the produce of order-service to orders.placed-0: NONE
   0.026126    -- Record k1 is committed, and the response is on its way.
   0.026425  b1>order-service is whole
   0.112121  order-service sends 1 record of orders.placed-0 to b1
   0.112495  b1 has 1 of producer 0, epoch 0, already: at 1 of orders.placed-0
   0.112495  b1 answers the produce of order-service to orders.placed-0: NONE
   0.112794  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.112794    -- Record k1 is acknowledged and stored only once.
   0.526033  b3 (follower) orders.placed-0: hw 1 → 2
   0.526460  b2 (follower) orders.placed-0: hw 1 → 2
   1.126460  > produce orders.placed k2 from=order-service
   1.131460  order-service sends 1 record of orders.placed-0 to b1
   1.131834  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   1.131834    -- Record k2 has sequence number 2.
   1.131834  > lose b1>order-service
   1.131834  b1>order-service is about to lose the next message
   1.132037  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   1.132168  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   1.132290  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   1.132586  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   1.132586  b1 (leader) orders.placed-0: hw 2 → 3
   1.132586  b1 answers the produce of order-service to orders.placed-0: NONE
   1.132586  > crash b1
   1.132586  b1 crashes
   1.132885  b1>order-service is whole
   9.931693  c1 orders.placed-0: isr 1,2,3 → 2,3
   9.931693  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   9.931693  c1 fences b1
   9.931693    -- The new leader, broker 2, has k2 and its sequence number.
   9.932026  b3 is follower of orders.placed-0 in epoch 1: leo 3, hw 2
   9.932073  b2 is leader of orders.placed-0 in epoch 1: leo 3, hw 2
   9.932387  b2 hears that b3 is at 3 of orders.placed-0 (knew -1)
   9.932387  b2 (leader) orders.placed-0: hw 2 → 3
  10.245290  order-service sends 1 record of orders.placed-0 to b2
  10.245561  b2 has 2 of producer 0, epoch 0, already: at 2 of orders.placed-0
  10.245561  b2 answers the produce of order-service to orders.placed-0: NONE
  10.245778  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
  10.245778    -- Broker 2 acknowledges k2 without storing a duplicate.
  10.265778    -- Records k1 and k2 are each stored once.
