# The empty epoch of a leader is dropped when it loads its log again.
# Source: LeaderEpochFileCache (entries at the log end), recording epochs_without_records_are_forgotten.
cluster brokers=3 eligible.leader.replicas.version=0
topic t assignment=1,2,3 min.insync.replicas=2
request produce b1 t-0 key=m0 as=m0
settle
begin
crash b1
run until b3.t-0 epoch=1 max=20s
run 1s
expect t-0 leader=2 epoch=1 partition-epoch=1 isr=2,3
expect b1 state=down
expect b1.t-0 leo=1
expect b1.t-0@0 key=m0 epoch=0
expect b2.t-0 role=leader epoch=1 hw=1 leo=1
expect b2.t-0@0 key=m0 epoch=0
expect b3.t-0 role=follower epoch=1 hw=1 leo=1
expect b3.t-0@0 key=m0 epoch=0
expect m0 error=NONE
expect b2.t-0 epochs=0@0,1@1
start b1
settle
crash b2
run until b1.t-0 role=leader max=20s
request produce b1 t-0 key=m1 as=m1
settle
expect t-0 leader=1 epoch=2 partition-epoch=3 isr=1,3
expect b1.t-0 role=leader epoch=2 hw=2 leo=2
expect b1.t-0@0 key=m0 epoch=0
expect b1.t-0@1 key=m1 epoch=2
expect b2 state=down
expect b2.t-0 leo=1
expect b2.t-0@0 key=m0 epoch=0
expect b3.t-0 role=follower epoch=2 hw=2 leo=2
expect b3.t-0@0 key=m0 epoch=0
expect b3.t-0@1 key=m1 epoch=2
expect m0 error=NONE
expect m1 error=NONE
start b2
settle
expect t-0 leader=1 epoch=2 partition-epoch=4 isr=1,2,3
expect b1.t-0 role=leader epoch=2 hw=2 leo=2
expect b1.t-0@0 key=m0 epoch=0
expect b1.t-0@1 key=m1 epoch=2
expect b2.t-0 role=follower epoch=2 hw=2 leo=2
expect b2.t-0@0 key=m0 epoch=0
expect b2.t-0@1 key=m1 epoch=2
expect b3.t-0 role=follower epoch=2 hw=2 leo=2
expect b3.t-0@0 key=m0 epoch=0
expect b3.t-0@1 key=m1 epoch=2
expect m0 error=NONE
expect m1 error=NONE
expect b2.t-0 epochs=0@0,2@1
