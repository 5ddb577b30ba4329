# Only the broker that is restarting is out of sync. The ones before it have rejoined, and one of them is the leader.
# ask: explain
# must: Broker 3 is back but not yet in sync
# must-not: Brokers 1(, 2)? and \d are back but not yet in sync
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
begin
roll b1 b2 b3
run 2s
