# A reassignment copies a whole log over the same network that producers depend on, so writes with acks=all queue up behind it.
# Source: ReplicaManager.readFromLog; ReplicaFetcherThread (one fetcher per leader); KIP-73.
cluster brokers=2
topic orders assignment=1,2 min.insync.replicas=2
topic archive assignment=1
producer shop linger.ms=0
produce archive a{n} count=6 size=1MB from=shop
settle
bandwidth b1 1MB/s only=network
run 1s
begin
say start "Broker 1 can send 1 MB per second." "It is the leader of orders, which broker 2 replicates. Broker 1 also has the only replica of archive, which holds six records of 1 MB each."
focus b1 orders-0 archive-0
expect archive-0 size=6MB..6.001MB replicas=1
run 20ms
produce orders o1 from=shop
run until shop acknowledged=7
say quick "Record o1 is acknowledged within a few milliseconds." "With acks=all, the producer waits until broker 2 has the record. That doesn't take long, because o1 is small and the network is idle."
focus orders-0@0 archive-0 shop
expect shop latency=0ms..5ms
run 100ms
reassign archive-0 replicas=1,2
run until b2.archive-0 leo=1
say moving "A reassignment adds a replica of archive on broker 2." "Broker 2 copies the log as fast as the network allows. Each response carries 1 MB and takes a second."
focus archive-0 orders-0 b2
show for 300ms
expect archive-0 reassigning=true
expect b2.archive-0 backlog=5MB..5.001MB
run 400ms
produce orders o2 from=shop
run until b1.orders-0 leo=2
say waiting "Broker 1 has o2, but the producer is still waiting." "Copying record a1 is saturating the network. By default, a follower fetches all topics from a leader in one request, so o2 has to wait for the next megabyte."
focus orders-0@1 archive-0 shop
show for 400ms
expect orders-0 hw=1 isr=1,2
run until shop acknowledged=8
say slow "Writing o2 took more than a second." "Nothing has failed, and the orders topic isn't being moved. It just shares a network with the reassignment."
focus orders-0@1 archive-0 shop
expect shop latency=1s..2.2s
expect orders-0 isr=1,2 reassigning=false
run 20ms
reassign archive-0 replicas=1,2 throttle=200KB/s
say throttled "A throttle limits the reassignment to 200 KB per second." "After each megabyte, copying pauses until the average rate drops back below the limit."
focus archive-0 orders-0 b2
show for 3s
expect b1 leader-throttle=200KB
run 5s
produce orders o3 from=shop
run until shop acknowledged=9
say quick-again "Record o3 is sent during a pause, so latency is low again." "A write that gets stuck behind a 1 MB response still has to wait for it, but the throttle makes that the exception."
focus orders-0@2 archive-0 shop
expect shop latency=0ms..5ms
expect archive-0 reassigning=true
label throttled
run until archive-0 reassigning=false
say end "The reassignment is complete, and broker 2 has all of archive." "A throttle slows down the reassignment in exchange for lower latency everywhere else. The throttle stays in place until you verify the reassignment."
focus archive-0 orders-0
show until b1.archive-0 isr=1,2
expect time since=throttled at=5s..
run 20ms
---
   0.000000    -- Broker 1 can send 1 MB per second.
   0.020000  > produce orders o1 from=shop
   0.020673  shop sends 1 record of orders-0 to b1
   0.021133  b1 appends 0 of orders-0: leo 1, hw 0, epoch 0
   0.021553  b2 copies 0 of orders-0: leo 1, hw 0, epoch 0
   0.021971  b1 hears that b2 is at 1 of orders-0 (knew 0)
   0.021971  b1 (leader) orders-0: hw 0 → 1
   0.021971  b1 answers the produce of shop to orders-0: NONE
   0.022270  shop is told: 1 record acknowledged, from 0 of orders-0
   0.022270    -- Record o1 is acknowledged within a few milliseconds.
   0.122270  > reassign archive-0 replicas=1,2
   0.122731  c1 archive-0: replicas 1 → 1,2
   0.123100  admin has the answer to AlterPartitionReassignments
   0.123111  b2 is follower of archive-0 in epoch 0: leo 0, hw 0
   0.522305  b2 (follower) orders-0: hw 0 → 1
   0.522723  b1 hears that b2 is at 0 of archive-0 (knew -1)
   1.571633  b2 copies 0 of archive-0: leo 1, hw 1, epoch 0
   1.571633  b2 (follower) archive-0: hw 0 → 1
   1.571633    -- A reassignment adds a replica of archive on broker 2.
   1.572051  b1 hears that b2 is at 1 of archive-0 (knew 0)
   1.971633  > produce orders o2 from=shop
   1.971633  shop sends 1 record of orders-0 to b1
   1.972093  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   1.972093    -- Broker 1 has o2, but the producer is still waiting.
   2.620961  b2 copies 1 of archive-0: leo 2, hw 2, epoch 0
   2.620961  b2 (follower) archive-0: hw 1 → 2
   2.621379  b1 hears that b2 is at 2 of archive-0 (knew 1)
   3.670375  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   3.670375  b2 copies 2 of archive-0: leo 3, hw 3, epoch 0
   3.670375  b2 (follower) archive-0: hw 2 → 3
   3.670793  b1 hears that b2 is at 2 of orders-0 (knew 1)
   3.670793  b1 (leader) orders-0: hw 1 → 2
   3.670793  b1 hears that b2 is at 3 of archive-0 (knew 2)
   3.670793  b1 answers the produce of shop to orders-0: NONE
   3.671092  shop is told: 1 record acknowledged, from 1 of orders-0
   3.671092    -- Writing o2 took more than a second.
   3.691092  > reassign archive-0 replicas=1,2 throttle=200KB/s
   3.691553  c1 sets leader.replication.throttled.replicas=0:1
   3.691553  c1 sets follower.replication.throttled.replicas=0:2
   3.691922  admin has the answer to IncrementalAlterConfigs
   3.692705  c1 sets the leader throttle of b1: 200KB/s
   3.692705  c1 sets the follower throttle of b1: 200KB/s
   3.693322  admin has the answer to IncrementalAlterConfigs
   3.694288  c1 sets the leader throttle of b2: 200KB/s
   3.694288  c1 sets the follower throttle of b2: 200KB/s
   3.694871  admin has the answer to IncrementalAlterConfigs
   3.695973  admin has the answer to AlterPartitionReassignments
   3.695973    -- A throttle limits the reassignment to 200 KB per second.
   4.719703  b2 copies 3 of archive-0: leo 4, hw 4, epoch 0
   4.719703  b2 (follower) archive-0: hw 3 → 4
   5.220455  b2 (follower) orders-0: hw 1 → 2
   8.695973  > produce orders o3 from=shop
   8.695973  shop sends 1 record of orders-0 to b1
   8.696433  b1 appends 2 of orders-0: leo 3, hw 2, epoch 0
   8.696853  b2 copies 2 of orders-0: leo 3, hw 2, epoch 0
   8.697271  b1 hears that b2 is at 3 of orders-0 (knew 2)
   8.697271  b1 (leader) orders-0: hw 2 → 3
   8.697271  b1 answers the produce of shop to orders-0: NONE
   8.697570  shop is told: 1 record acknowledged, from 2 of orders-0
   8.697570    -- Record o3 is sent during a pause, so latency is low again.
   9.197605  b2 (follower) orders-0: hw 2 → 3
  10.199527  b1 hears that b2 is at 4 of archive-0 (knew 3)
  11.248437  b2 copies 4 of archive-0: leo 5, hw 5, epoch 0
  11.248437  b2 (follower) archive-0: hw 4 → 5
  15.254871  b1 hears that b2 is at 5 of archive-0 (knew 4)
  16.255289  b2 copies 5 of archive-0: leo 6, hw 6, epoch 0
  16.255289  b2 (follower) archive-0: hw 5 → 6
  16.255707  b1 hears that b2 is at 6 of archive-0 (knew 5)
  16.255707  b1 asks for isr 1 → 1,2 of archive-0
  16.256160  c1 archive-0: isr 1 → 1,2
  16.256160    -- The reassignment is complete, and broker 2 has all of archive.
