# An unclean election loses an acknowledged record. The broker that still has it loses its disk after the exemption has ended.
# Source: PartitionChangeBuilder.electLeader.
cluster brokers=2
topic t assignment=1,2
request produce b1 t-0 value=kept
settle
stop b2
settle
request produce b1 t-0 value=old as=dropped
settle
expect dropped error=NONE
crash b1
run until t-0 leader=none
start b2
run until b2 state=running
elect unclean t-0
run until b2.t-0 role=leader
request produce b2 t-0 value=new
run 20s
lose-disk b1
run 1s
expect b2.t-0 log=kept,new
