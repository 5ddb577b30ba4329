# The active controller is cut off from the rest of the cluster. The majority elects a new one, and the isolated controller resigns on its own.
# Source: LeaderState.timeUntilCheckQuorumExpires, KafkaRaftClient.pollResigned; KIP-595, KIP-996.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
settle
begin
say start "Controller 1 is active, but it is about to be cut off." "Its process will keep running, with no warning that it has been isolated."
run 1s
isolate old
label cut
run 1s
say alone "Controller 1 still thinks it is the leader." "An idle leader keeps writing empty records, and controller 1 has written two more. No other controller can fetch them, so neither is committed."
run until quorum state=active
say two "The other two controllers have elected a new leader." "For a moment, two controllers both think they are the leader. Only the one with a majority can commit anything."
run until old role=prospective
expect time at=3.5s..5.5s since=cut
say resigned "Controller 1 has stepped down." "It gave up epoch 1 after 3 seconds without fetches from a majority. To call an election, it must first win a pre-vote, which is impossible while it is cut off."
settle
alias successor active
produce orders b from=shop
run until shop acknowledged=2
say heals "Controller 1 has six records that the others don't." "Those records are empty and uncommitted. The partition is unaffected, and record b was written in the meantime. The network is about to be restored."
heal all
run until old role=follower
settle
say follows "Controller 1 is now a follower, and its log matches the others." "A record from the new leader has replaced the six empty ones. Controller 1's return didn't trigger an election, so controller 2 is still active in epoch 2."
show for 10ms
expect successor role=leader
expect orders-0 leader=1 epoch=0 isr=1,2,3 hw=2
run 1s
---
   0.000000    -- Controller 1 is active, but it is about to be cut off.
   1.000000  > isolate old
   1.000000  c1>c2 is cut
   1.000000  c2>c1 is cut
   1.000000  c1>c3 is cut
   1.000000  c3>c1 is cut
   1.000000  c1>b1 is cut
   1.000000  b1>c1 is cut
   1.000000  c1>b2 is cut
   1.000000  b2>c1 is cut
   1.000000  c1>b3 is cut
   1.000000  b3>c1 is cut
   2.000000    -- Controller 1 still thinks it is the leader.
   2.734687  c3 is prospective in quorum epoch 1
   2.735016  c2 answers the pre-vote of c3 in epoch 1: has-leader
   2.735070  c2 is prospective in quorum epoch 1
   2.735430  c3 answers the pre-vote of c2 in epoch 1: granted
   2.735693  c2 is candidate in quorum epoch 2
   2.736053  c3 is unattached in quorum epoch 2
   2.736053  c3 answers the vote of c2 in epoch 2: granted
   2.736316  c2 is leader in quorum epoch 2
   2.736316  c2 appends metadata: leo 18 → 19
   2.736645  c3 is follower in quorum epoch 2
   2.736645  c3 copies metadata: leo 18 → 19
   2.736974  c2 commits metadata: hw 19
   2.736974  c2 is the active controller in epoch 2
   2.736974    -- The other two controllers have elected a new leader.
   4.229690  c1 is resigned in quorum epoch 1
   4.781271  b3 learns that c2 leads the quorum
   4.781610  b1 learns that c2 leads the quorum
   4.781704  b2 learns that c2 leads the quorum
   5.445618  c1 is unattached in quorum epoch 2
   5.445618  c1 is prospective in quorum epoch 2
   5.445618    -- Controller 1 has stepped down.
   5.445618  > alias successor active
   5.445618  > produce orders b from=shop
   5.450618  shop sends 1 record of orders-0 to b1
   5.450992  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   5.451195  b3 copies 1 of orders-0: leo 2, hw 1, epoch 0
   5.451326  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   5.451448  b1 hears that b3 is at 2 of orders-0 (knew 1)
   5.451744  b1 hears that b2 is at 2 of orders-0 (knew 1)
   5.451744  b1 (leader) orders-0: hw 1 → 2
   5.451744  b1 answers the produce of shop to orders-0: NONE
   5.452043  shop is told: 1 record acknowledged, from 1 of orders-0
   5.452043    -- Controller 1 has six records that the others don't.
   5.452043  > heal all
   5.452043  c1>c2 is whole
   5.452043  c2>c1 is whole
   5.452043  c1>c3 is whole
   5.452043  c3>c1 is whole
   5.452043  c1>b1 is whole
   5.452043  b1>c1 is whole
   5.452043  c1>b2 is whole
   5.452043  b2>c1 is whole
   5.452043  c1>b3 is whole
   5.452043  b3>c1 is whole
   5.881297  c1 is follower in quorum epoch 2
   5.951651  b3 (follower) orders-0: hw 1 → 2
   5.952078  b2 (follower) orders-0: hw 1 → 2
   6.254756  c1 truncates metadata: leo 24 → 18
   6.255606  c1 copies metadata: leo 18 → 25
   6.255606    -- Controller 1 is now a follower, and its log matches the others.
