# Pre-vote keeps leadership from bouncing between voters that each miss one peer.
# Source: RaftEventSimulationTest.leadershipAssignedOnlyOnceWithNetworkPartitionIfThereExistsMajority.
cluster brokers=1 controllers=5
begin
cut c1-c2
cut c1-c4
cut c1-c5
cut c2-c3
cut c2-c5
settle
alias winner active
expect quorum epoch=2
run 30s
expect winner role=leader epoch=2
