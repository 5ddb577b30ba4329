# Controllers flush what they acknowledge, so a majority that returns from a power loss has everything.
# Source: RaftEventSimulationTest.canRecoverAfterAllNodesKilled.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
power-loss c1 c2 c3
start c2 c3
topic u assignment=1
settle
expect quorum state=active topics=t,u
