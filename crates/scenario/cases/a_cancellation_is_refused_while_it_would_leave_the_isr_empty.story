# Only a replica that the move adds is in sync. The move can be cancelled once an original replica has caught up.
# Source: ReplicationControlManager.cancelPartitionReassignment; PartitionReassignmentRevert.
cluster brokers=3
topic t assignment=1
stop b3
settle
reassign t-0 replicas=2,3
run until t-0 isr=1,2
stop b1
run until b1 state=down
expect t-0 isr=2
reassign cancel t-0 as=refused
run until refused error=INVALID_REPLICA_ASSIGNMENT
expect t-0 adding=2,3 removing=1
start b1
run until t-0 isr=1,2
reassign cancel t-0 as=accepted
run until accepted error=NONE
expect t-0 leader=1 replicas=1 isr=1
