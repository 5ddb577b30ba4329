# What if a truncation that removed no records left the leader epoch cache unchanged, as it did before 2.2?
# Source: UnifiedLog.truncateTo, LeaderEpochFileCache.truncateFromEndAsyncFlush; KAFKA-7747.
cluster brokers=3 replica.lag.time.max.ms=4000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
rule truncation-forgets-empty-epochs off
produce orders.placed k0 acks=1
settle
run 700ms
begin
say start "Three replicas are in sync, in epoch 0." "Broker 2 will briefly be the leader without appending anything. Even so, it will record its epoch, as every leader does."
focus orders.placed-0 b2
stop b1
run until b2.orders.placed-0 role=leader
run until b1 state=down max=20s
start b1
run until orders.placed-0 isr=1,2,3 max=20s
expect b2.orders.placed-0 epochs=0@0,1@1
elect preferred orders.placed-0
run until b2.orders.placed-0 role=follower
say again "Broker 1 is the leader again, in epoch 2." "Broker 2's log ends in epoch 1, in which it wrote nothing. When broker 2 fetches, broker 1 will respond that epoch 0 ends at offset 1."
show for 50ms
run 100ms
produce orders.placed k1 acks=1
run 7s
say out "Broker 2 keeps fetching, but has dropped out of the ISR." "Its log still ends in the empty epoch 1, so fetching from offset 1 gets it nowhere. A follower that has diverged gets only a truncation offset, never records."
expect orders.placed-0 isr=1,3
expect b2.orders.placed-0 leo=1 epochs=0@0,1@1
run 7s
say for-ever "Broker 2 is still missing k1 and stays out of the ISR." "Its log still ends in epoch 1, so it would request offset 1 forever. A real follower drops the empty epoch when it truncates, and then receives k1."
expect orders.placed-0 isr=1,3
run 20ms
---
   0.000000    -- Three replicas are in sync, in epoch 0.
   0.000000  > stop b1
   0.000453  c1 lets b1 shut down
   0.000453  c1 orders.placed-0: isr 1,2,3 → 2,3
   0.000453  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   0.000786  b3 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.000815  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.000833  b2 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   0.001147  b2 hears that b3 is at 1 of orders.placed-0 (knew -1)
   2.052083  c1 fences b1
   2.052445  b1 stops
   2.052445  > start b1
   2.052445  b1 starts
   2.053260  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   2.053260  b1 (follower) orders.placed-0: hw 0 → 1
   2.053649  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
  11.152441  c1 fences b1
  12.056973  c1 registers b1, broker epoch 17
  12.069418  c1 unfences b1
  12.568832  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  12.569307  c1 orders.placed-0: isr 2,3 → 1,2,3
  12.569307  > elect preferred orders.placed-0
  12.569768  c1 orders.placed-0: leader b2 → b1 in epoch 2, partition epoch 3
  12.570137  admin has the answer to ElectLeaders
  12.570389  b3 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
  12.570484  b1 is leader of orders.placed-0 in epoch 2: leo 1, hw 1
  12.570542  b2 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
  12.570542    -- Broker 1 is the leader again, in epoch 2.
  12.570642  b1 hears that b3 is at 1 of orders.placed-0 (knew -1)
  12.670542  > produce orders.placed k1 acks=1
  12.675542  producer sends 1 record of orders.placed-0 to b2
  12.675813  b2 answers the produce of producer to orders.placed-0: NOT_LEADER_OR_FOLLOWER
  12.676703  producer sends 1 record of orders.placed-0 to b1
  12.677077  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 2
  12.677077  b1 answers the produce of producer to orders.placed-0: NONE
  12.677280  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 2
  12.677376  producer is told: 1 record acknowledged, from 1 of orders.placed-0
  12.677533  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
  18.053260  b1 asks for isr 1,2,3 → 1,3 of orders.placed-0
  18.053713  c1 orders.placed-0: isr 1,2,3 → 1,3
  18.054075  b1 has isr 1,3 of orders.placed-0
  18.054075  b1 (leader) orders.placed-0: hw 1 → 2
  18.182296  b3 (follower) orders.placed-0: hw 1 → 2
  19.670542    -- Broker 2 keeps fetching, but has dropped out of the ISR.
  26.670542    -- Broker 2 is still missing k1 and stays out of the ISR.
