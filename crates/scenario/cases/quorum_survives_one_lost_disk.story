# A static voter that returns empty after a successor was elected copies the log again.
# Source: RaftEventSimulationTest.canRecoverFromSingleNodeCommittedDataLoss.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
lose-disk c1
expect c1 leo=0
settle
start c1
settle
expect c1 role=follower GlobalTopicCount=1
