# A follower that freezes completely is fenced after 9 s, well before the 30 s of lag that would get it removed from the ISR.
# Source: ReplicationControlManager.handleBrokerFenced; BrokerHeartbeatTracker; Partition.maybeShrinkIsr.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed warm-up acks=1
settle
run 700ms
producer order-service
produce orders.placed first from=order-service
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "All three replicas are in sync, but broker 3 will soon freeze." "During a long garbage collection pause, a process keeps its memory and connections, but it stops fetching and sending heartbeats."
focus orders.placed-0 b3
run 20ms
label paused
pause b3
run 20ms
produce orders.placed k1 from=order-service
run until b2.orders.placed-0 leader-knows=3
say waiting "Broker 2 has k1, but broker 3 is paused." "Both are in the ISR, so acks=all waits for both. Broker 3's session will expire in 9 s, well before the leader's 30 s limit on follower lag."
focus orders.placed-0@2 b3
show for 10ms
expect orders.placed-0 hw=2 isr=1,2,3
expect b3.orders.placed-0 leo=2 leader-knows=2
expect order-service acknowledged=1
run until orders.placed-0 isr=1,2 max=20s
expect time since=paused at=7s..10.2s
say fenced "The controller fences broker 3 and removes it from the ISR." "Broker 3 sent no heartbeat for 9 s. Record k1 is still waiting, because the leader didn't request this change and doesn't know about it yet."
focus orders.placed-0 b3
expect orders.placed-0 leader=1 epoch=0 partition-epoch=1 elr=
run until order-service acknowledged=2
say told "Broker 1 learns of the change, and k1 is committed." "Both remaining ISR members have k1, so the high watermark is 3. A follower that was alive but unable to fetch would have delayed the commit by 30 to 45 s."
focus orders.placed-0@2 order-service
expect orders.placed-0 leo=3 hw=3
run 2s
resume b3
run until b3.orders.placed-0 leo=3
say resumed "Broker 3 resumes and copies k1." "It is still fenced and out of the ISR, but that doesn't stop it from fetching. Its next heartbeat will tell the controller that it is back."
focus orders.placed-0@2 b3
run until orders.placed-0 isr=1,2,3 max=20s
say joined "Broker 3 is back in the ISR." "It is unfenced and fetching from offset 3, the high watermark. Heartbeats alone aren't enough, because the leader only adds followers that have caught up."
focus orders.placed-0 b3
show for 10ms
settle
expect b3 state=running
expect b3.orders.placed-0 leo=3 hw=3
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2
run 20ms
---
   0.000000    -- All three replicas are in sync, but broker 3 will soon freeze.
   0.020000  > pause b3
   0.020000  b3 is paused
   0.040000  > produce orders.placed k1 from=order-service
   0.045000  order-service sends 1 record of orders.placed-0 to b1
   0.045343  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.045677  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.046095  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   0.046095    -- Broker 2 has k1, but broker 3 is paused.
   8.724092  c1 orders.placed-0: isr 1,2,3 → 1,2
   8.724092  c1 fences b3
   8.724092    -- The controller fences broker 3 and removes it from the ISR.
   8.724454  b1 (leader) orders.placed-0: hw 2 → 3
   8.724454  b1 answers the produce of order-service to orders.placed-0: NONE
   8.724728  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
   8.724728    -- Broker 1 learns of the change, and k1 is committed.
   9.059213  b2 (follower) orders.placed-0: hw 2 → 3
  10.724728  > resume b3
  10.724728  b3 goes on
  10.724728  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  10.724728    -- Broker 3 resumes and copies k1.
  10.724981  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
  10.725145  c1 unfences b3
  11.225184  b3 (follower) orders.placed-0: hw 2 → 3
  11.225437  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
  11.225890  c1 orders.placed-0: isr 1,2 → 1,2,3
  11.225890    -- Broker 3 is back in the ISR.
