# Kafka loses committed records without an unclean election: a broker stays in the ELR after its replica was deleted, is added
# again while it is fenced and nobody leads, and is elected when it returns.
# Source: PartitionChangeBuilder.maybePopulateTargetElr, isValidNewLeader.
cluster brokers=3
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a{n} count=3 as=first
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
start b2
run until t-0 leader=2
start b1
settle
expect b1.t-0 leo=0
