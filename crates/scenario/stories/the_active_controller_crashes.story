# The active controller is killed. The other two elect a successor within seconds, and writes go on meanwhile.
# Source: KafkaRaftClient, QuorumController.claim; KIP-595, KIP-996; observed on 4.3.1.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
settle
begin
say start "Three controllers, and one of them is active." "The other two copy its metadata log. A decision counts once two of the three have it."
expect quorum state=active
run 1s
crash old
label crash
say crashed "The active controller is gone." "The others wait out controller.quorum.fetch.timeout.ms, 2 seconds. Watch the producer meanwhile."
produce orders b from=shop
run until shop acknowledged=2
say served "Writes do not need a controller." "Broker 1 leads and its ISR is complete, so acks=all succeeds. Next the two standbys ask each other for votes."
run until quorum state=active
expect time at=1.5s..4.1s since=crash
say elected "Two votes of three have elected a successor." "It already had the metadata log, so there is nothing to load. The brokers find it by fetching that log."
settle
expect orders-0 leader=1 epoch=0 isr=1,2,3 hw=2
describe-quorum status
run 1s
say returns "The old controller starts again." "Its disk says that it led the previous epoch."
start old
run until old role=follower
settle
say follows "It follows the new leader." "Leadership of the quorum does not move back. No partition changed its leader at any point."
expect old role=follower uncommitted-topics=none
expect orders-0 leader=1 epoch=0 partition-epoch=0
run 1s
