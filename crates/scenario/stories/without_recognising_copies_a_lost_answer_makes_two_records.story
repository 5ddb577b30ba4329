# What if a leader didn't compare a batch's sequence numbers with recent ones? A batch whose response was lost would be stored twice.
# Source: UnifiedLog.analyzeAndValidateProducerState; KIP-98. The counterpart is a_retry_after_a_lost_answer_is_recognised.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
rule duplicates-are-recognised off
producer app
produce orders.placed w0 from=app
settle
run 700ms
begin
say start "An idempotent producer has written w0." "That record has sequence number 0. In this story, the leader doesn't check whether it has already seen a sequence number."
focus orders.placed-0@0 app sequences
run 20ms
produce orders.placed k1 from=app
run until b1.orders.placed-0 leo=2
lose b1>app
say lost "Record k1 is at offset 1, and the producer is waiting." "The response will be lost. Since the producer is idempotent, it will retry with the same sequence number."
focus orders.placed-0@1 sequences
run until app acknowledged=2 max=20s
say twice "Record k1 is in the log twice, with the same sequence number." "Offsets 1 and 2 both have sequence number 1, so a consumer would read k1 twice."
focus orders.placed-0@1 orders.placed-0@2 sequences
expect orders.placed-0@1 key=k1 producer-epoch=0 sequence=1
expect orders.placed-0@2 key=k1 producer-epoch=0 sequence=1
settle
expect orders.placed-0 leo=3 hw=3
expect finding I-23
say end "All three brokers now have k1 twice." "One record has become two, at offsets 1 and 2. A real leader would acknowledge the retry with offset 1, without writing it again."
focus orders.placed-0 app
show for 10ms
run 20ms
---
   0.000000    -- An idempotent producer has written w0.
   0.020000  > produce orders.placed k1 from=app
   0.025000  app sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025374  > lose b1>app
   0.025374  b1>app is about to lose the next message
   0.025374    -- Record k1 is at offset 1, and the producer is waiting.
   0.025577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.026126  b1 (leader) orders.placed-0: hw 1 → 2
   0.026126  b1 answers the produce of app to orders.placed-0: NONE
   0.026425  b1>app is whole
   0.112121  app sends 1 record of orders.placed-0 to b1
   0.112495  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.112495  ! I-23 does not hold for orders.placed-0 (b1): offset=2 producer_id=0 sequence=1
   0.112698  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.112698  b3 (follower) orders.placed-0: hw 1 → 2
   0.112829  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.112829  b2 (follower) orders.placed-0: hw 1 → 2
   0.112951  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   0.113247  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   0.113247  b1 (leader) orders.placed-0: hw 2 → 3
   0.113247  b1 answers the produce of app to orders.placed-0: NONE
   0.113546  app is told: 1 record acknowledged, from 2 of orders.placed-0
   0.113546    -- Record k1 is in the log twice, with the same sequence number.
   0.613154  b3 (follower) orders.placed-0: hw 2 → 3
   0.613581  b2 (follower) orders.placed-0: hw 2 → 3
   0.613581    -- All three brokers now have k1 twice.
