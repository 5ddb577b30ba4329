# In a controlled shutdown, a broker hands over leadership before it exits, so there is no wait for its session to expire.
# Source: BrokerLifecycleManager; BrokerHeartbeatManager.calculateNextBrokerState; KIP-966. Recording a_leader_stops_in_good_order.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed a0 from=order-service
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=1 hw=1
begin
say start "The leader, broker 1, is about to be stopped." "It will receive SIGTERM, as it would from any restart script. Before it exits, it notifies the controller."
focus orders.placed-0 b1
run 20ms
label stopped
stop b1
run until orders.placed-0 leader=2
# One heartbeat there: 0.25 to 0.5 ms.
expect time since=stopped at=0.2ms..1ms
say moved "Broker 1 is shutting down, and broker 2 has already taken over." "In a controlled shutdown, the broker contacts the controller first. That's why broker 1 is already out of the ISR and broker 2 is the leader in epoch 1."
show until b2.orders.placed-0 role=leader
expect orders.placed-0 epoch=1 partition-epoch=1 isr=2,3 elr=
expect b1 state=stopping
run until b2.orders.placed-0 role=leader
produce orders.placed b1 from=order-service
say meanwhile "Broker 1 is still up, but only as a follower." "A new record, b1, is waiting at the producer. Broker 1 will exit once all brokers know the new leader. Until then, it can redirect clients."
run until b1 state=down
# It asks again after 50 ms; the others' heartbeats, every 2 s, must have carried that they know.
expect time since=stopped at=50ms..4.1s
say ended "Broker 1 is down, and writes have continued." "Broker 2 accepted record b1 on the second attempt. The handover is safe with acks=all, but it can lose records written with acks=1."
run until order-service acknowledged=2
expect orders.placed-0 leader=2 leo=2 hw=2
expect orders.placed-0@1 key=b1 epoch=1
start b1
label started
run until orders.placed-0 isr=1,2,3 max=20s
# Refused as long as the old session may be alive: 9 s after its last heartbeat.
expect time since=started at=0s..11.2s
say back "Broker 1 is back as a follower." "It has copied record b1 and rejoined the ISR. That took 10 s, because a restarted broker can't register until its old session has expired."
show for 10ms
settle
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2
expect b1.orders.placed-0 leo=2 hw=2 epochs=0@0,1@1
expect order-service acknowledged=2 failed=0
run 20ms
---
   0.000000    -- The leader, broker 1, is about to be stopped.
   0.020000  > stop b1
   0.020453  c1 lets b1 shut down
   0.020453  c1 orders.placed-0: isr 1,2,3 → 2,3
   0.020453  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   0.020453    -- Broker 1 is shutting down, and broker 2 has already taken over.
   0.020786  b3 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.020815  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.020833  b2 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   0.020833  > produce orders.placed b1 from=order-service
   0.020833    -- Broker 1 is still up, but only as a follower.
   0.021147  b2 hears that b3 is at 1 of orders.placed-0 (knew -1)
   0.025833  order-service sends 1 record of orders.placed-0 to b1
   0.026207  b1 answers the produce of order-service to orders.placed-0: NOT_LEADER_OR_FOLLOWER
   0.026994  order-service sends 1 record of orders.placed-0 to b2
   0.027265  b2 appends 1 of orders.placed-0: leo 2, hw 1, epoch 1
   0.027554  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 1
   0.027915  b2 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.027915  b2 (leader) orders.placed-0: hw 1 → 2
   0.027915  b2 answers the produce of order-service to orders.placed-0: NONE
   0.028132  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.528204  b3 (follower) orders.placed-0: hw 1 → 2
   2.072083  c1 fences b1
   2.072445  b1 stops
   2.072445    -- Broker 1 is down, and writes have continued.
   2.072445  > start b1
   2.072445  b1 starts
   2.073260  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   2.073260  b1 (follower) orders.placed-0: hw 0 → 1
   2.073649  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
   2.073983  b1 copies 1 of orders.placed-0: leo 2, hw 2, epoch 1
   2.073983  b1 (follower) orders.placed-0: hw 1 → 2
   2.074372  b2 hears that b1 is at 2 of orders.placed-0 (knew 1)
  12.076973  c1 registers b1, broker epoch 17
  12.089418  c1 unfences b1
  12.589555  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  12.590030  c1 orders.placed-0: isr 2,3 → 1,2,3
  12.590030    -- Broker 1 is back as a follower.
