# The leader is isolated, and then its successor.
# Source: RaftEventSimulationTest.canMakeProgressAfterBackToBackLeaderFailures, canElectNewLeaderAfterOldLeaderPartitionedAway.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
isolate active
run until quorum state=active
heal all
isolate active
settle
topic u assignment=1
settle
expect quorum state=active topics=t,u epoch=3..5
