# The proposed member is fenced while the proposal is held: INELIGIBLE_REPLICA, and the leader stops counting it.
# Source: ReplicationControlManager.ineligibleReplicasForIsr.
cluster brokers=2
topic t assignment=1,2
request produce b1 t-0 value=a{n} count=3 as=first
settle
stop b2
settle
hold b1>c1:alter-partition
start b2
# Wait: {"until":"proposed","broker":1}
run 12s
crash b2
run 12s
release all
run 1s
request produce b1 t-0 value=b as=second
run 1s
expect second error=NONE
expect t-0 isr=1 hw=4
