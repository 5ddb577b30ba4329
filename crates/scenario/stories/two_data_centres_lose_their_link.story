# With two sites, one of them always has the majority of the controllers. The cluster survives losing the other site, but not that one.
# Source: LeaderState.timeUntilCheckQuorumExpires; ReplicationControlManager.handleBrokerFenced; KIP-595.
cluster brokers=4 racks=east,east,west,west controllers=3
topic orders assignment=1,2,3,4 min.insync.replicas=2
producer shop
produce orders o0 from=shop
settle
begin
say start "Each of the two sites has two replicas." "There are also three controllers, and any change needs two of them. If the link between the sites fails, only one side can have that majority."
focus orders-0 racks quorum
run 1s
split rack=east,c1,c2 rack=west,c3
say split "The link between the sites fails." "Every process is still running, but fetches from brokers 3 and 4 and controller 3 no longer get through. A dead link looks exactly like a dead site."
focus orders-0 racks quorum
show for 1s
run until b1.orders-0 isr=1,2
produce orders o1 from=shop
run until shop acknowledged=2
say east "The east site continues on its own and accepts o1." "Its two controllers, 1 and 2, form a majority. They have fenced brokers 3 and 4 and removed them from the ISR."
focus orders-0@1 racks quorum
expect quorum state=active
expect b3.orders-0 leo=1
expect b4.orders-0 leo=1
run 1s
heal
run until orders-0 isr=1,2,3,4
settle
say healed "The link is restored, and the west site has caught up." "The cluster has survived losing the west site. Next, the east site fails instead."
focus orders-0@1 racks quorum
expect b3.orders-0 log=o0,o1
run 1s
crash rack=east c1 c2
say east-down "The east site loses two brokers and two controllers." "Brokers 3 and 4 are in sync and have every record. Watch whether either of them is elected."
focus orders-0 rack=east quorum
run 1s
produce orders o2 from=shop
run 15s
say stuck "No leader is elected, and nothing can be written." "Electing a leader takes a majority of the controllers, and only controller 3 is left. Broker 1 is still listed as the leader, even though it is down."
focus orders-0 c3 shop racks quorum
expect quorum state=no-majority
expect orders-0 leader=1
expect shop acknowledged=2
run 20ms
start c2
run until shop acknowledged=3
say end "With a second controller running, the west site takes over." "Here, controller 2 came back. Had it been in a third site, it wouldn't have failed with the east site, and the cluster could have survived losing any one site."
focus orders-0@2 c2 racks quorum
expect orders-0 leader=3 isr=3,4 log=o0,o1,o2
expect b1 state=down
run 20ms
---
   0.000000    -- Each of the two sites has two replicas.
   1.000000  > split rack=east,c1,c2 rack=west,c3
   1.000000  c1>c3 is cut
   1.000000  c3>c1 is cut
   1.000000  c1>b3 is cut
   1.000000  b3>c1 is cut
   1.000000  c1>b4 is cut
   1.000000  b4>c1 is cut
   1.000000  c2>c3 is cut
   1.000000  c3>c2 is cut
   1.000000  c2>b3 is cut
   1.000000  b3>c2 is cut
   1.000000  c2>b4 is cut
   1.000000  b4>c2 is cut
   1.000000  c3>b1 is cut
   1.000000  b1>c3 is cut
   1.000000  b1>b3 is cut
   1.000000  b3>b1 is cut
   1.000000  b1>b4 is cut
   1.000000  b4>b1 is cut
   1.000000  c3>b2 is cut
   1.000000  b2>c3 is cut
   1.000000  b2>b3 is cut
   1.000000  b3>b2 is cut
   1.000000  b2>b4 is cut
   1.000000  b4>b2 is cut
   1.000000    -- The link between the sites fails.
   2.718915  c3 is prospective in quorum epoch 1
   9.339955  c1 appends metadata: leo 37 → 41
   9.340333  c2 copies metadata: leo 37 → 41
   9.340806  c1 commits metadata: hw 41
   9.340806  c1 orders-0: isr 1,2,3,4 → 1,2,4
   9.340806  c1 fences b3
   9.340806  c1 orders-0: isr 1,2,4 → 1,2
   9.340806  c1 fences b4
   9.341168  > produce orders o1 from=shop
   9.346168  shop sends 1 record of orders-0 to b1
   9.346542  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   9.346876  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   9.347294  b1 hears that b2 is at 2 of orders-0 (knew 1)
   9.347294  b1 (leader) orders-0: hw 1 → 2
   9.347294  b1 answers the produce of shop to orders-0: NONE
   9.347593  shop is told: 1 record acknowledged, from 1 of orders-0
   9.347593    -- The east site continues on its own and accepts o1.
   9.847628  b2 (follower) orders-0: hw 1 → 2
  10.347593  > heal
  10.347593  c1>c3 is whole
  10.347593  c3>c1 is whole
  10.347593  c1>b3 is whole
  10.347593  b3>c1 is whole
  10.347593  c1>b4 is whole
  10.347593  b4>c1 is whole
  10.347593  c2>c3 is whole
  10.347593  c3>c2 is whole
  10.347593  c2>b3 is whole
  10.347593  b3>c2 is whole
  10.347593  c2>b4 is whole
  10.347593  b4>c2 is whole
  10.347593  c3>b1 is whole
  10.347593  b1>c3 is whole
  10.347593  c3>b2 is whole
  10.347593  b2>c3 is whole
  10.347593  b1>b3 is whole
  10.347593  b3>b1 is whole
  10.347593  b1>b4 is whole
  10.347593  b4>b1 is whole
  10.347593  b2>b3 is whole
  10.347593  b3>b2 is whole
  10.347593  b2>b4 is whole
  10.347593  b4>b2 is whole
  10.394482  c1 appends metadata: leo 43 → 44
  10.394860  c2 copies metadata: leo 43 → 44
  10.395333  c1 commits metadata: hw 44
  10.395333  c1 unfences b3
  10.467093  c1 answers the pre-vote of c3 in epoch 1: has-leader
  11.071474  c2 answers the pre-vote of c3 in epoch 1: has-leader
  11.072477  c3 is follower in quorum epoch 1
  11.072477  c3 copies metadata: leo 20 → 45
  13.367894  c1 appends metadata: leo 50 → 51
  13.368223  c3 copies metadata: leo 50 → 51
  13.368272  c2 copies metadata: leo 50 → 51
  13.368634  c1 commits metadata: hw 51
  13.368634  c1 unfences b4
  14.130513  b3 copies 1 of orders-0: leo 2, hw 2, epoch 0
  14.130513  b3 (follower) orders-0: hw 1 → 2
  14.130766  b1 hears that b3 is at 2 of orders-0 (knew 1)
  14.130766  b1 asks for isr 1,2 → 1,2,3 of orders-0
  14.148604  b4 copies 1 of orders-0: leo 2, hw 2, epoch 0
  14.148604  b4 (follower) orders-0: hw 1 → 2
  14.149024  b1 hears that b4 is at 2 of orders-0 (knew 1)
  14.156219  c1 appends metadata: leo 52 → 53
  14.156548  c3 copies metadata: leo 52 → 53
  14.156597  c2 copies metadata: leo 52 → 53
  14.156959  c1 commits metadata: hw 53
  14.156959  c1 orders-0: isr 1,2 → 1,2,3
  14.649780  b1 asks for isr 1,2,3 → 1,2,3,4 of orders-0
  14.675233  c1 appends metadata: leo 54 → 55
  14.675562  c3 copies metadata: leo 54 → 55
  14.675611  c2 copies metadata: leo 54 → 55
  14.675973  c1 commits metadata: hw 55
  14.675973  c1 orders-0: isr 1,2,3 → 1,2,3,4
  14.676468    -- The link is restored, and the west site has caught up.
  15.676468  > crash rack=east c1 c2
  15.676468  b1 crashes
  15.676468  b2 crashes
  15.676468  c1 crashes
  15.676468  c2 crashes
  15.676468    -- The east site loses two brokers and two controllers.
  16.676468  > produce orders o2 from=shop
  17.221439  c3 is prospective in quorum epoch 1
  31.676468    -- No leader is elected, and nothing can be written.
  31.696468  > start c2
  31.696468  c2 starts
  31.696468  c2 is follower in quorum epoch 1
  33.698030  c2 is prospective in quorum epoch 1
  33.698390  c3 answers the pre-vote of c2 in epoch 1: granted
  33.698653  c2 is candidate in quorum epoch 2
  33.699013  c3 is unattached in quorum epoch 2
  33.699013  c3 answers the vote of c2 in epoch 2: granted
  33.699276  c2 is leader in quorum epoch 2
  33.699276  c2 appends metadata: leo 57 → 58
  33.699605  c3 is follower in quorum epoch 2
  33.699605  c3 copies metadata: leo 57 → 58
  33.699934  c2 commits metadata: hw 58
  33.699934  c2 is the active controller in epoch 2
  33.949285  b4 learns that c2 leads the quorum
  33.956714  b3 learns that c2 leads the quorum
  42.724934  c2 appends metadata: leo 75 → 80
  42.725197  c3 copies metadata: leo 75 → 80
  42.725526  c2 commits metadata: hw 80
  42.725526  c2 orders-0: isr 1,2,3,4 → 2,3,4
  42.725526  c2 orders-0: leader b1 → b2 in epoch 1, partition epoch 5
  42.725526  c2 fences b1
  42.725526  c2 orders-0: isr 2,3,4 → 3,4
  42.725526  c2 orders-0: leader b2 → b3 in epoch 2, partition epoch 6
  42.725526  c2 fences b2
  42.725727  b4 is follower of orders-0 in epoch 2: leo 2, hw 2
  42.725948  b3 is leader of orders-0 in epoch 2: leo 2, hw 2
  42.725997  b3 hears that b4 is at 2 of orders-0 (knew -1)
  43.225115  shop sends 1 record of orders-0 to b3
  43.225594  b3 appends 2 of orders-0: leo 3, hw 2, epoch 2
  43.225810  b4 copies 2 of orders-0: leo 3, hw 2, epoch 2
  43.226080  b3 hears that b4 is at 3 of orders-0 (knew 2)
  43.226080  b3 (leader) orders-0: hw 2 → 3
  43.226080  b3 answers the produce of shop to orders-0: NONE
  43.226463  shop is told: 1 record acknowledged, from 2 of orders-0
  43.226463    -- With a second controller running, the west site takes over.
