# The only replica returns on a new disk. It is not elected when it is unfenced, but by the next election, with an empty log.
# Source: ReplicationControlManager.handleAssignReplicasToDirs; KIP-858.
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=3 as=first
settle
lose-disk b1
run 12s
start b1
run 12s
expect t-0 leader=none
elect preferred t-0
settle
expect t-0 leader=1 leo=0
