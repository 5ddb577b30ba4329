# An unclean election loses a record. The broker that still has it loses its disk after the exemption has ended.
# Source: PartitionChangeBuilder.electLeader.
cluster brokers=2
topic t assignment=1,2 unclean.leader.election.enable=true
hold-replica b2 t-0
run until t-0 isr=1
produce t old
run 6s
crash b1
run until t-0 leader=2 max=10min
produce t new
run 20s
lose-disk b1
run 1s
expect b2.t-0@0 value=new
