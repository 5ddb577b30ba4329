# The meter counts records that set RECOVERING, and the partition is in that state already.
# Source: PartitionChangeBuilder.tryElection, TopicDelta.updateElectionStats
cluster brokers=3 eligible.leader.replicas.version=0
topic t assignment=1,2,3 unclean.leader.election.enable=true
stop b2 b3
run 12s
crash b1
run 12s
start b2
run until t-0 leader=2
crash b2
run 12s
start b3
run until t-0 leader=3
expect c1 UncleanLeaderElectionsPerSec=1
