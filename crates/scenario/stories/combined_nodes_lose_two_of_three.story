# Three nodes each act as both broker and controller. When two die, the third has every record, but it still can't take over.
# Source: KafkaRaftServer, LeaderState.timeUntilCheckQuorumExpires; KIP-631.
cluster brokers=3 controllers=3 process.roles=broker,controller
topic orders assignment=1,3,2
producer shop
produce orders a from=shop
settle
begin
say start "Each node is both a broker and a controller." "With three replicas and min.insync.replicas=1, you might expect one surviving node to be enough."
run 1s
crash b1 b2
say crashed "Two nodes have crashed, taking two votes with them." "Broker 3 is in the ISR. Watch whether it is elected."
run 15s
say stuck "The dead broker is still the leader." "Only an active controller could elect broker 3, and one controller out of three isn't a majority."
focus b1 c3
expect quorum state=no-majority
expect orders-0 leader=1 epoch=0 isr=1,2,3
request produce b3 orders-0 value=b acks=1 as=refused
run 1s
expect refused error=NOT_LEADER_OR_FOLLOWER
start b2
run until quorum state=active
say majority "Node 2 is still starting, but the quorum is already back." "Broker 1 is down, but it gets a fresh session and stays the leader for 9 more seconds. Record A was rejected because no running broker is the leader."
show for 10ms
run until orders-0 leader=3
run until b2 state=running
settle
say elected "Broker 3 is now the leader." "A cluster of three combined nodes can survive losing only one of them, whatever the replication factor."
expect orders-0 leader=3 isr=2,3 log=a
run 1s
---
   0.000000    -- Each node is both a broker and a controller.
   1.000000  > crash b1 b2
   1.000000  c1 crashes
   1.000000  b1 crashes
   1.000000  c2 crashes
   1.000000  b2 crashes
   1.000000    -- Two nodes have crashed, taking two votes with them.
   2.734346  c3 is prospective in quorum epoch 1
  16.000000    -- The dead broker is still the leader.
  16.000000  > request produce b3 orders-0 value=b acks=1 as=refused
  16.000000  admin sends 1 record of orders-0 to b3
  16.000443  b3 answers the produce of admin to orders-0: NOT_LEADER_OR_FOLLOWER
  16.000797  admin has the answer to Produce
  17.000000  > start b2
  17.000000  c2 starts
  17.000000  b2 starts
  17.000000  c2 is follower in quorum epoch 1
  17.000889  b2 learns that c1 leads the quorum
  17.276262  c2 answers the pre-vote of c3 in epoch 1: granted
  17.276525  c3 is candidate in quorum epoch 2
  17.276854  c2 is unattached in quorum epoch 2
  17.276854  c2 answers the vote of c3 in epoch 2: granted
  17.277117  c3 is leader in quorum epoch 2
  17.277117  c3 appends metadata: leo 16 → 17
  17.277339  b3 learns that c3 leads the quorum
  17.277446  c2 is follower in quorum epoch 2
  17.278100  c2 copies metadata: leo 16 → 17
  17.278138  b2 learns that c3 leads the quorum
  17.278460  c3 commits metadata: hw 17
  17.278460  c3 is the active controller in epoch 2
  17.278460    -- Node 2 is still starting, but the quorum is already back.
  17.279118  b2 is follower of orders-0 in epoch 0: leo 1, hw 0
  26.303460  c3 appends metadata: leo 34 → 39
  26.303723  c2 copies metadata: leo 34 → 39
  26.304083  c3 commits metadata: hw 39
  26.304083  c3 orders-0: isr 1,3,2 → 3,2
  26.304083  c3 orders-0: leader b1 → b3 in epoch 1, partition epoch 1
  26.304083  c3 fences b1
  26.304083  c3 orders-0: isr 3,2 → 3
  26.304083  c3 fences b2
  26.304305  b3 is leader of orders-0 in epoch 1: leo 1, hw 1
  26.304741  b2 is follower of orders-0 in epoch 1: leo 1, hw 0
  26.305125  b3 hears that b2 is at 1 of orders-0 (knew -1)
  26.805414  b2 (follower) orders-0: hw 0 → 1
  27.332782  c3 appends metadata: leo 41 → 42
  27.333045  c2 copies metadata: leo 41 → 42
  27.333405  c3 commits metadata: hw 42
  27.333405  c3 registers b2, broker epoch 41
  27.370742  c3 appends metadata: leo 42 → 43
  27.371005  c2 copies metadata: leo 42 → 43
  27.371365  c3 commits metadata: hw 43
  27.371365  c3 unfences b2
  27.807144  b3 asks for isr 3 → 2,3 of orders-0
  27.832421  c3 appends metadata: leo 44 → 45
  27.832684  c2 copies metadata: leo 44 → 45
  27.833044  c3 commits metadata: hw 45
  27.833044  c3 orders-0: isr 3 → 2,3
  27.833702    -- Broker 3 is now the leader.
