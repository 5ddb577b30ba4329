# The active controller is killed. The other two elect a successor within seconds, and writes continue in the meantime.
# Source: KafkaRaftClient, QuorumController.claim; KIP-595, KIP-996; observed on 4.3.1.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
settle
begin
say start "One of the three controllers is active." "The other two replicate its metadata log. A change is committed once two of the three have it."
expect quorum state=active
run 1s
crash old
label crash
say crashed "The active controller has crashed." "The other two keep following it until controller.quorum.fetch.timeout.ms (2 seconds) triggers an election. In the meantime, watch the producer."
produce orders b from=shop
run until shop acknowledged=2
say served "Record b is written without an active controller." "Broker 1 is still the leader and its ISR is intact, so acks=all succeeds. Next, the two standbys ask each other for votes."
focus orders-0@1 shop
run until quorum state=active
expect time at=1.5s..4.1s since=crash
say elected "Controller 2 is elected with a majority of two out of three." "It is the active controller in epoch 2, and controller 3 follows it. Controller 2 already had the metadata log, so there is nothing to load."
settle
expect orders-0 leader=1 epoch=0 isr=1,2,3 hw=2
describe-quorum status
run 1s
say returns "The quorum carries on without the old controller." "Controller 1, the leader in epoch 1, is about to restart. It is still in that epoch, while the others have moved on to epoch 2."
start old
run until old role=follower
settle
say follows "Controller 1 is back and follows the new leader." "Controller 2 stays active, because quorum leadership doesn't move back. Broker 1 has been the partition's leader throughout."
expect old role=follower uncommitted-topics=none
expect orders-0 leader=1 epoch=0 partition-epoch=0
run 1s
---
   0.000000    -- One of the three controllers is active.
   1.000000  > crash old
   1.000000  c1 crashes
   1.000000    -- The active controller has crashed.
   1.000000  > produce orders b from=shop
   1.005000  shop sends 1 record of orders-0 to b1
   1.005374  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   1.005577  b3 copies 1 of orders-0: leo 2, hw 1, epoch 0
   1.005708  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   1.005830  b1 hears that b3 is at 2 of orders-0 (knew 1)
   1.006126  b1 hears that b2 is at 2 of orders-0 (knew 1)
   1.006126  b1 (leader) orders-0: hw 1 → 2
   1.006126  b1 answers the produce of shop to orders-0: NONE
   1.006425  shop is told: 1 record acknowledged, from 1 of orders-0
   1.006425    -- Record b is written without an active controller.
   1.506033  b3 (follower) orders-0: hw 1 → 2
   1.506460  b2 (follower) orders-0: hw 1 → 2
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
   2.736974    -- Controller 2 is elected with a majority of two out of three.
   2.755529  b3 learns that c2 leads the quorum
   2.756064  b1 learns that c2 leads the quorum
   2.756399  b2 learns that c2 leads the quorum
   2.757288  > describe-quorum status
ClusterId:              bdZLSMUCGaeSKY3GTPfCSQ
LeaderId:               3002
LeaderEpoch:            2
HighWatermark:          19
MaxFollowerLag:         20
MaxFollowerLagTimeMs:   -1
CurrentVoters:          [{"id": 3001, "endpoints": ["CONTROLLER://c1:9093"]}, {"id": 3002, "endpoints": ["CONTROLLER://c2:9093"]}, {"id": 3003, "endpoints": ["CONTROLLER://c3:9093"]}]
CurrentObservers:       [{"id": 1, "directoryId": "QQjQYKQoSMJ4mjHBRS6-IQ"}, {"id": 2, "directoryId": "QSEPB-t8qZL9tXO0Z84rHA"}, {"id": 3, "directoryId": "JGYoqzMm8TLDs9gYdj25Jw"}]
   3.757288    -- The quorum carries on without the old controller.
   3.757288  > start old
   3.757288  c1 starts
   3.757288  c1 is resigned in quorum epoch 1
   3.758006  c1 is follower in quorum epoch 2
   3.758988  c1 copies metadata: leo 18 → 20
   3.758988    -- Controller 1 is back and follows the new leader.
