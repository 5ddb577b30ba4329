# Five voters split two to three: the three commit, and the two catch up afterwards.
# Source: RaftEventSimulationTest.canMakeProgressIfMajorityIsReachable.
cluster brokers=1 controllers=5
begin
cut c1-c3
cut c1-c4
cut c1-c5
cut c2-c3
cut c2-c4
cut c2-c5
topic t assignment=1
settle
expect quorum topics=t
expect c2 GlobalTopicCount=0 uncommitted-topics=t
heal all
settle
expect c1 GlobalTopicCount=1
expect c2 GlobalTopicCount=1 uncommitted-topics=none
