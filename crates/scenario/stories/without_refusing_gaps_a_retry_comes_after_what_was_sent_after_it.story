# What if a leader accepted batches in any sequence order? A retried batch would end up behind batches that were sent after it.
# Source: ProducerAppendInfo.checkSequence; KIP-98. The counterpart is five_in_flight_stay_in_order_after_the_first_failed.
cluster brokers=3 replica.lag.time.max.ms=3000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
rule sequences-have-no-gaps off
producer app linger.ms=0
produce orders.placed w0 from=app
settle
run 700ms
cut b2-b1
cut b3-b1
request produce b1 orders.placed-0 value=x acks=1 as=alone
run until b1.orders.placed-0 isr=1 max=10s
begin
say start "Broker 1 is alone in the ISR, which isn't enough for acks=all." "Both followers are cut off from it and are missing an earlier record, A. In this story, the leader accepts sequence numbers in any order."
focus orders.placed-0 app
hold app>b1
run 20ms
produce orders.placed p1 from=app
produce orders.placed p2 from=app
run 20ms
step app>b1
run 20ms
say refused "Record p1 needs a retry, while p2 is still in flight." "Writes with acks=all need two in-sync replicas, and broker 1 is the only one. It rejected p1 without writing it, so the producer will try again."
heal b2-b1
heal b3-b1
run until orders.placed-0 isr=1,2,3 max=60s
release app>b1
run until app acknowledged=3 max=20s
say reordered "Record p2 is at offset 2, ahead of p1." "The followers are back in sync, so writes succeed again. The log shows that broker 1 accepted sequence number 2 before sequence number 1."
focus orders.placed-0@2 orders.placed-0@3 sequences
expect orders.placed-0@2 key=p2 sequence=2
expect orders.placed-0@3 key=p1 sequence=1
settle
expect finding I-23 I-24
say end "Nothing failed and nothing was lost, but the order is wrong." "A real leader would reject p2 until it had p1."
show for 10ms
run 20ms
---
   0.000000    -- Broker 1 is alone in the ISR, which isn't enough for acks=all.
   0.000000  > hold app>b1
   0.000000  app>b1 is held
   0.020000  > produce orders.placed p1 from=app
   0.020000  app sends 1 record of orders.placed-0 to b1
   0.020000  > produce orders.placed p2 from=app
   0.020000  app sends 1 record of orders.placed-0 to b1
   0.040000  > step app>b1
   0.040000  b1 answers the produce of app to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.060000    -- Record p1 needs a retry, while p2 is still in flight.
   0.060000  > heal b2-b1
   0.060000  b1>b2 is whole
   0.060000  b2>b1 is whole
   0.060000  > heal b3-b1
   0.060000  b1>b3 is whole
   0.060000  b3>b1 is whole
   0.125023  app sends 1 record of orders.placed-0 to b1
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
   3.275279  > release app>b1
   3.275279  app>b1 is whole
   3.275279  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275279  ! I-23 does not hold for orders.placed-0 (b1): offset=2 producer_id=0 sequence=2
   3.275482  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275482  b3 (follower) orders.placed-0: hw 1 → 2
   3.275613  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   3.275613  b2 (follower) orders.placed-0: hw 1 → 2
   3.275735  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   3.276031  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   3.276031  b1 (leader) orders.placed-0: hw 2 → 3
   3.276031  b1 answers the produce of app to orders.placed-0: NONE
   3.276106  b1 appends 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.276106  ! I-24 does not hold for orders.placed-0 (b1): offset=3 record=1 after_record=2
   3.276309  b3 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.276309  b3 (follower) orders.placed-0: hw 2 → 3
   3.276330  app is told: 1 record acknowledged, from 2 of orders.placed-0
   3.276440  b2 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   3.276440  b2 (follower) orders.placed-0: hw 2 → 3
   3.276562  b1 hears that b3 is at 4 of orders.placed-0 (knew 3)
   3.276858  b1 hears that b2 is at 4 of orders.placed-0 (knew 3)
   3.276858  b1 (leader) orders.placed-0: hw 3 → 4
   3.276858  b1 answers the produce of app to orders.placed-0: NONE
   3.277157  app is told: 1 record acknowledged, from 3 of orders.placed-0
   3.277157    -- Record p2 is at offset 2, ahead of p1.
   3.776765  b3 (follower) orders.placed-0: hw 3 → 4
   3.777192  b2 (follower) orders.placed-0: hw 3 → 4
   3.777192    -- Nothing failed and nothing was lost, but the order is wrong.
