# After an unclean election, clients learn where the old epoch ends: by OffsetForLeaderEpoch, by Fetch and by ListOffsets.
# Source: Partition.lastOffsetForLeaderEpoch, readRecords; ReplicaManager.findPreferredReadReplica; KIP-320, KIP-392, KIP-704.
cluster brokers=2 racks=a,b replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
topic t assignment=1,2
begin
request produce b1 t-0 key=a
run 1s
request fetch b1 t-0 offset=0 rack=b as=near
run 1s
expect near preferred-read-replica=2 records=0
stop b2
run 10s
request produce b1 t-0 key=lost
run 1s
stop b1
run 10s
start b2
run 10s
elect unclean t-0
run until t-0 leader=2
expect t-0 epoch=2 recovery=recovering
run 10s
request produce b2 t-0 key=b
run 1s
expect t-0 log=a,b
expect b1.t-0 log=a,lost
request offset-for-leader-epoch b2 t-0 of=1 as=end
request offset-for-leader-epoch b2 t-0 of=0 epoch=0 as=stale
request fetch b2 t-0 offset=2 last-fetched-epoch=0 as=diverged
request list-offsets b2 t-0 at=earliest as=earliest
request list-offsets b2 t-0 at=latest as=latest
run 1s
expect end error=NONE epoch=0 end-offset=1
expect stale error=FENCED_LEADER_EPOCH
expect diverged diverging=0@1 records=0
expect earliest offset=0 epoch=0
expect latest offset=2 epoch=2
start b1
run until t-0 isr=1,2
expect t-0 recovery=recovered
