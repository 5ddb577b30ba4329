# A follower that has dropped out of the ISR is skipped in elections, even if it is next in the replica assignment.
# Source: Partition.maybeShrinkIsr; PartitionChangeBuilder.electLeader, isValidNewLeader.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
# 60 s, so that nobody needs to send anything twice here. Two producers: a broker answers one request of a connection before it reads the next.
producer order-service request.timeout.ms=60000
producer billing request.timeout.ms=60000
produce orders.placed a0 from=order-service
settle
produce orders.placed a1 from=billing
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "Broker 2 is in sync, but it has a slow disk." "Each append will take 25 s, starting with k1, which is still at the producer. Broker 2 is alive and in the ISR, so it could take over if broker 1 failed now."
show for 20100us
focus orders.placed-0 b2
pace steady per-second=3s
run 20ms
label slow
slow-disk b2 by=25s
produce orders.placed k1 from=order-service
run until b3.orders.placed-0 leader-knows=3
say behind "Broker 3 has k1, but broker 2 is one record behind." "Broker 2 is still appending k1, because each append takes 25 s. As long as broker 2 is in the ISR, writes with acks=all have to wait for it."
focus orders.placed-0@2 b2
show for 5s
expect orders.placed-0 isr=1,2,3 hw=2
expect b2.orders.placed-0 leo=2
run 10s
produce orders.placed k2 from=billing
run until b2.orders.placed-0 leo=3
run until orders.placed-0 hw=3
say slowly "Record k1 is committed, but k2 is still waiting." "Broker 2 finally has k1 and needs another 25 s for k2. It hasn't caught up since its disk slowed down, so it is close to the lag limit."
focus orders.placed-0@2 orders.placed-0@3 b2
show for 2s
expect b2.orders.placed-0 leo=3 leader-knows=3
expect orders.placed-0 leo=4 isr=1,2,3
run until orders.placed-0 isr=1,3 max=60s
# Last caught up when its parked fetch came in, up to 0.5 s before; lag limit 30 s, checked every 15 s.
expect time since=slow at=29.5s..45s
say out "Broker 2 is out of the ISR." "It is alive, but it lagged for over 30 s and can no longer be elected. Record k2 is committed without it, and the acknowledgement is on its way to billing."
focus orders.placed-0 b2
show until orders.placed-0 hw=4
expect orders.placed-0 leader=1 epoch=0 partition-epoch=1 elr=
expect b2 state=running
run until billing acknowledged=2
expect order-service acknowledged=2
expect orders.placed-0 hw=4
# Broker 2 will finish appending k2, but it cannot fetch k3 before the crash.
produce orders.placed k3 from=billing
run until billing acknowledged=3
crash b1
run until orders.placed-0 leader=3 max=20s
say elected "Broker 2 isn't in sync, so broker 3 is elected." "Only ISR members qualify, and broker 2 is missing the newest record, k3. The billing producer has an acknowledgement for k3, but broker 3's high watermark hasn't passed it yet."
focus orders.placed-0@4 b2 b3
show until b3.orders.placed-0 role=leader
expect orders.placed-0 epoch=1 partition-epoch=2 isr=3 elr=1
expect b2.orders.placed-0 leo=4
run until b3.orders.placed-0 role=leader
stop b3
run until b3 state=down max=20s
say offline "Broker 3 stops too. Broker 2 is up, but there's no leader." "Kafka would rather wait than elect a replica that might be missing records. Brokers 1 and 3 are in the ELR, so they remain eligible."
expect orders.placed-0 leader=none epoch=2 partition-epoch=3 isr= elr=1,3 last-known-elr=3
expect b2 state=running
slow-disk b2 by=0ms
run 1s
expect orders.placed-0 leader=none
start b3
run until orders.placed-0 leader=3 max=20s
say leads "Broker 3 is back and becomes the leader in epoch 3." "It stayed eligible because it shut down cleanly. Meanwhile, broker 2's disk has recovered, and broker 1 is starting up."
show until b3.orders.placed-0 role=leader
expect orders.placed-0 epoch=3 partition-epoch=4 isr=3 elr=1
pace event
start b1
settle
say end "With a healthy disk, broker 2 is back in sync." "It has fetched k3 and can be elected again, as can broker 1."
focus orders.placed-0@4 b2
expect orders.placed-0 leader=3 epoch=3 isr=1,2,3 elr= leo=5 hw=5
expect b2.orders.placed-0@4 key=k3
run 20ms
---
   0.000000    -- Broker 2 is in sync, but it has a slow disk.
   0.020000  > slow-disk b2 by=25s
   0.020000  b2: 25s more per append
   0.020000  > produce orders.placed k1 from=order-service
   0.025000  order-service sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.025577  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.025830  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   0.025830    -- Broker 3 has k1, but broker 2 is one record behind.
  10.025830  > produce orders.placed k2 from=billing
  10.030830  billing sends 1 record of orders.placed-0 to b1
  10.031173  b1 appends 3 of orders.placed-0: leo 4, hw 2, epoch 0
  10.031376  b3 copies 3 of orders.placed-0: leo 4, hw 2, epoch 0
  10.031629  b1 hears that b3 is at 4 of orders.placed-0 (knew 3)
  25.025708  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  25.026126  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
  25.026126  b1 (leader) orders.placed-0: hw 2 → 3
  25.026126  b1 answers the produce of order-service to orders.placed-0: NONE
  25.026126    -- Record k1 is committed, but k2 is still waiting.
  25.026425  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
  25.045056  b3 (follower) orders.placed-0: hw 2 → 3
  43.187092  b1 asks for isr 1,2,3 → 1,3 of orders.placed-0
  43.187545  c1 orders.placed-0: isr 1,2,3 → 1,3
  43.187545    -- Broker 2 is out of the ISR.
  43.187907  b1 has isr 1,3 of orders.placed-0
  43.187907  b1 (leader) orders.placed-0: hw 3 → 4
  43.187907  b1 answers the produce of billing to orders.placed-0: NONE
  43.188181  billing is told: 1 record acknowledged, from 3 of orders.placed-0
  43.188181  > produce orders.placed k3 from=billing
  43.193181  billing sends 1 record of orders.placed-0 to b1
  43.193524  b1 appends 4 of orders.placed-0: leo 5, hw 4, epoch 0
  43.193727  b3 copies 4 of orders.placed-0: leo 5, hw 4, epoch 0
  43.193727  b3 (follower) orders.placed-0: hw 3 → 4
  43.193980  b1 hears that b3 is at 5 of orders.placed-0 (knew 4)
  43.193980  b1 (leader) orders.placed-0: hw 4 → 5
  43.193980  b1 answers the produce of billing to orders.placed-0: NONE
  43.194254  billing is told: 1 record acknowledged, from 4 of orders.placed-0
  43.194254  > crash b1
  43.194254  b1 crashes
  50.026460  b2 copies 3 of orders.placed-0: leo 4, hw 2, epoch 0
  52.174647  c1 orders.placed-0: isr 1,3 → 3
  52.174647  c1 orders.placed-0: elr none → 1
  52.174647  c1 orders.placed-0: leader b1 → b3 in epoch 1, partition epoch 2
  52.174647  c1 fences b1
  52.174647    -- Broker 2 isn't in sync, so broker 3 is elected.
  52.174980  b3 is leader of orders.placed-0 in epoch 1: leo 5, hw 4
  52.174980  > stop b3
  52.175027  b2 is follower of orders.placed-0 in epoch 1: leo 4, hw 2
  52.175396  c1 lets b3 shut down
  52.175396  c1 orders.placed-0: isr 3 → none
  52.175396  c1 orders.placed-0: elr 1 → 1,3
  52.175396  c1 orders.placed-0: leader b3 → none in epoch 2, partition epoch 3
  52.175411  b3 hears that b2 is at 4 of orders.placed-0 (knew -1)
  52.175729  b3 is offline of orders.placed-0 in epoch 2: leo 5, hw 4
  52.175882  b2 is offline of orders.placed-0 in epoch 2: leo 4, hw 2
  52.226145  c1 fences b3
  52.226478  b3 stops
  52.226478    -- Broker 3 stops too. Broker 2 is up, but there's no leader.
  52.226478  > slow-disk b2 by=0ms
  52.226478  b2: 0us more per append
  53.226478  > start b3
  53.226478  b3 starts
  53.227227  b3 is offline of orders.placed-0 in epoch 2: leo 5, hw 4
  53.227227  b3 (follower) orders.placed-0: hw 0 → 4
  61.229890  c1 registers b3, broker epoch 20
  61.242137  c1 unfences b3
  61.242137  c1 orders.placed-0: isr none → 3
  61.242137  c1 orders.placed-0: elr 1,3 → 1
  61.242137  c1 orders.placed-0: leader none → b3 in epoch 3, partition epoch 4
  61.242137    -- Broker 3 is back and becomes the leader in epoch 3.
  61.242137  > start b1
  61.242137  b1 starts
  61.242470  b3 is leader of orders.placed-0 in epoch 3: leo 5, hw 4
  61.242517  b2 is follower of orders.placed-0 in epoch 3: leo 4, hw 2
  61.242590  c1 orders.placed-0: elr 1 → none
  61.242590  c1 registers b1, broker epoch 23
  61.242901  b3 hears that b2 is at 4 of orders.placed-0 (knew -1)
  61.242952  b1 is follower of orders.placed-0 in epoch 3: leo 5, hw 3
  61.242952  b1 (follower) orders.placed-0: hw 0 → 3
  61.243190  b2 copies 4 of orders.placed-0: leo 5, hw 4, epoch 0
  61.243190  b2 (follower) orders.placed-0: hw 2 → 4
  61.243253  b3 hears that b1 is at 5 of orders.placed-0 (knew -1)
  61.243574  b3 hears that b2 is at 5 of orders.placed-0 (knew 4)
  61.243574  b3 asks for isr 3 → 2,3 of orders.placed-0
  61.243990  c1 orders.placed-0: isr 3 → 2,3
  61.244323  b3 has isr 2,3 of orders.placed-0
  61.244323  b3 (leader) orders.placed-0: hw 4 → 5
  61.255035  c1 unfences b1
  61.743456  b1 (follower) orders.placed-0: hw 3 → 5
  61.743757  b3 asks for isr 2,3 → 1,2,3 of orders.placed-0
  61.743863  b2 (follower) orders.placed-0: hw 4 → 5
  61.744173  c1 orders.placed-0: isr 2,3 → 1,2,3
  61.744553    -- With a healthy disk, broker 2 is back in sync.
