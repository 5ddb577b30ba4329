# A broker stays in the ELR after its replica was deleted. One reassignment adds it again, and the next no longer lists it as being
# added, so it looks like any member of the ELR although it has nothing.
# Source: PartitionChangeBuilder.maybePopulateTargetElr; PartitionReassignmentReplicas.
cluster brokers=3
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a{n} count=3
settle
reassign t-0 replicas=1
settle
stop b2
run 12s
crash b1
run until t-0 leader=none
reassign t-0 replicas=1,2
run 1s
expect t-0 adding=2 elr=1,2
reassign t-0 replicas=1,2,3
run 1s
expect t-0 adding=3 elr=1,2
