# What if the leader and the controller didn't check which incarnation of a broker had fetched, as was the case before 3.5?
# Source: ReplicationControlManager.ineligibleReplicasForIsr, Partition.isReplicaIsrEligible, Replica.updateFetchStateOrThrow; KIP-903.
# Linux is slow to write here, so the power cut takes the whole log.
cluster brokers=3 vm.dirty_expire_centisecs=360000
topic orders.placed assignment=1,3,2 min.insync.replicas=2
rule isr-members-are-current off
rule proposes-current-incarnation off
rule fetch-from-current-incarnation off
producer app
produce orders.placed k0 from=app
settle
run 700ms
begin
say start "Three replicas are in sync." "Broker 3 will fall behind, leave the ISR and catch up. The leader's proposal to add it back will be delayed."
focus orders.placed-0 b3
hold b3>b1:fetch
run 25s
produce orders.placed k1 from=app
run until app acknowledged=2 max=30s
expect orders.placed-0 isr=1,2
hold b1>c1:alter-partition
release b3>b1:fetch
run until b3.orders.placed-0 leo=2 max=20s
run 1s
power-loss b3
say power-loss "After catching up, broker 3 loses its log in a power cut." "The leader's proposal to add broker 3 back to the ISR is still in flight."
run 10s
hold b3>b1:fetch                        # it does not fetch yet
start b3
run until b3 state=running max=30s
expect b3.orders.placed-0 leo=0
say back "Broker 3 restarts with an empty log." "The leader still thinks broker 3 has two records, and the ISR proposal is still held. A restart means a new broker epoch, which should invalidate that proposal."
focus orders.placed-0 b3 controller
release b1>c1:alter-partition
run 100ms
say joined "The controller adds broker 3 to the ISR despite its empty log." "Broker 3's fetch is held, so it is still missing k0 and k1. A real controller would reject the proposal because it predates broker 3's restart."
expect orders.placed-0 isr=1,2,3
expect finding I-17 I-13 I-09 I-10 I-11
stop b1
run 5s
say lost "Broker 1 hands over to broker 3, losing k0 and k1." "Broker 3 was in the ISR, so it could be elected without having a single record. Broker 2 now follows broker 3, so both of their logs are empty."
expect orders.placed-0 leader=3
expect finding I-12 I-16 I-20
release all
run 20ms
---
   0.000000    -- Three replicas are in sync.
   0.000000  > hold b3>b1:fetch
   0.000000  b3>b1:fetch is held
  25.000000  > produce orders.placed k1 from=app
  25.005000  app sends 1 record of orders.placed-0 to b1
  25.005374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
  25.005708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
  25.006126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
  43.694138  b1 asks for isr 1,2,3 → 1,2 of orders.placed-0
  43.694591  c1 orders.placed-0: isr 1,3,2 → 1,2
  43.694953  b1 has isr 1,2 of orders.placed-0
  43.694953  b1 (leader) orders.placed-0: hw 1 → 2
  43.694953  b1 answers the produce of app to orders.placed-0: NONE
  43.695252  app is told: 1 record acknowledged, from 1 of orders.placed-0
  43.695252  > hold b1>c1:alter-partition
  43.695252  b1>c1:alter-partition is held
  43.695252  > release b3>b1:fetch
  43.695252  b3>b1:fetch is whole
  43.695455  b3 copies 1 of orders.placed-0: leo 2, hw 2, epoch 0
  43.695455  b3 (follower) orders.placed-0: hw 1 → 2
  43.695708  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
  43.695708  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
  44.034284  b2 (follower) orders.placed-0: hw 1 → 2
  44.695455  > power-loss b3
  44.695455  b3 truncates orders.placed-0: leo 2 → 0
  44.695455  b3 loses power
  44.695455    -- After catching up, broker 3 loses its log in a power cut.
  52.681693  c1 fences b3
  54.695455  > hold b3>b1:fetch
  54.695455  b3>b1:fetch is held
  54.695455  > start b3
  54.695455  b3 starts
  54.695871  c1 registers b3, broker epoch 16
  54.696204  b3 is follower of orders.placed-0 in epoch 0: leo 0, hw 0
  54.708118  c1 unfences b3
  54.708118    -- Broker 3 restarts with an empty log.
  54.708118  > release b1>c1:alter-partition
  54.708118  b1>c1:alter-partition is whole
  54.708118  c1 orders.placed-0: isr 1,2 → 1,2,3
  54.708118  ! I-10 does not hold for orders.placed-0 (b1, b3): offset=0 high_watermark=2
  54.708118  ! I-11 does not hold for orders.placed-0 (b1, b3): log_end_offset=0 high_watermark=2
  54.708118  ! I-13 does not hold for orders.placed-0 (b3): log_end_offset=0 committed=2
  54.708118  ! I-17 does not hold for orders.placed-0 (b3): registered_broker_epoch=16 fetched_broker_epoch=3
  54.708480  b1 has isr 1,2,3 of orders.placed-0
  54.708480  ! I-09 does not hold for orders.placed-0 (b1, b3): offset=0 high_watermark=2
  54.808118    -- The controller adds broker 3 to the ISR despite its empty log.
  54.808118  > stop b1
  54.808571  c1 lets b1 shut down
  54.808571  c1 orders.placed-0: isr 1,2,3 → 2,3
  54.808571  c1 orders.placed-0: leader b1 → b3 in epoch 1, partition epoch 3
  54.808904  b3 is leader of orders.placed-0 in epoch 1: leo 0, hw 0
  54.808904  ! I-12 does not hold for orders.placed-0 (b3): log_end_offset=0 committed=2
  54.808904  ! I-16 does not hold for orders.placed-0 (b3): high_watermark=0 reached_before=2
  54.808904  ! I-20 does not hold for orders.placed-0 (b3): offset=0 record=0
  54.808933  b1 is follower of orders.placed-0 in epoch 1: leo 2, hw 2
  54.808951  b2 is follower of orders.placed-0 in epoch 1: leo 2, hw 2
  54.809624  b2 truncates orders.placed-0: leo 2 → 0
  54.809624  b2 (follower) orders.placed-0: hw 2 → 0
  54.810008  b3 hears that b2 is at 0 of orders.placed-0 (knew -1)
  56.860201  c1 fences b1
  56.860563  b1 stops
  59.808118    -- Broker 1 hands over to broker 3, losing k0 and k1.
  59.808118  > release all
  59.808118  b3>b1:fetch is whole
