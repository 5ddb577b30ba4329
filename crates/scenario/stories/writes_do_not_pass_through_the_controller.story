# The controller elects leaders and tracks the ISR. Records never pass through it, so writes continue while it is paused.
# Source: ReplicaManager.appendRecords; BrokerHeartbeatManager; ReplicationControlManager.handleBrokerFenced; KIP-631.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed k0 from=order-service
settle
begin
say start "The controller isn't a broker and doesn't lead any partition." "It has no copy of k0. It stores the metadata that brokers rely on, such as the fact that broker 1 is the leader and all three replicas are in sync."
focus c1 orders.placed-0
run 20ms
pause c1
say paused "The controller is paused." "A real cluster has a quorum of controllers, so another one would take over. This cluster has only one."
focus c1
run 1s
produce orders.placed k1 from=order-service
run until order-service acknowledged=2
say written "Record k1 is committed and acknowledged as usual." "The producer and the followers talk directly to the leader, so the write didn't involve the paused controller."
focus c1 orders.placed-0@1 order-service
expect c1 state=paused
expect orders.placed-0 leo=2 hw=2
run 1s
crash b1
run 15s
say no-election "Broker 1 is down, and no other broker has taken over." "The controller is still paused. Brokers 2 and 3 have every record, but followers can't elect a leader among themselves."
focus c1 orders.placed-0
expect b2.orders.placed-0 role=follower leo=2
expect b3.orders.placed-0 role=follower leo=2
run 20ms
resume c1
say resumed "The controller resumes, and reads what is waiting in its sockets." "That includes broker 1's last heartbeat. Here it is read in time to renew the session, which delays the election by 9 s."
focus c1
show for 10ms
run until b2.orders.placed-0 role=leader
settle
say elected "The controller elects broker 2." "Only the controller can change a partition's leader. It did so once broker 1's session had expired."
focus c1 orders.placed-0
expect orders.placed-0 leader=2 hw=2
run 20ms
---
   0.000000    -- The controller isn't a broker and doesn't lead any partition.
   0.020000  > pause c1
   0.020000  c1 is paused
   0.020000    -- The controller is paused.
   1.020000  > produce orders.placed k1 from=order-service
   1.025000  order-service sends 1 record of orders.placed-0 to b1
   1.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   1.025577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   1.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   1.025830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   1.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   1.026126  b1 (leader) orders.placed-0: hw 1 → 2
   1.026126  b1 answers the produce of order-service to orders.placed-0: NONE
   1.026425  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   1.026425    -- Record k1 is committed and acknowledged as usual.
   1.526033  b3 (follower) orders.placed-0: hw 1 → 2
   1.526460  b2 (follower) orders.placed-0: hw 1 → 2
   2.026425  > crash b1
   2.026425  b1 crashes
  17.026425    -- Broker 1 is down, and no other broker has taken over.
  17.046425  > resume c1
  17.046425  c1 goes on
  17.046425    -- The controller resumes, and reads what is waiting in its sockets.
  26.046426  c1 orders.placed-0: isr 1,2,3 → 2,3
  26.046426  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
  26.046426  c1 fences b1
  26.046759  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 2
  26.046806  b2 is leader of orders.placed-0 in epoch 1: leo 2, hw 2
  26.046806    -- The controller elects broker 2.
  26.047120  b2 hears that b3 is at 2 of orders.placed-0 (knew -1)
