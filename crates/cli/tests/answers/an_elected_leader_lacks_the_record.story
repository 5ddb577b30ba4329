# Broker 2 is elected without the record. It hears of that half a second later, but the record's fate is clear at once.
# Source: PartitionChangeBuilder.electAnyLeader; KIP-101.
# ask: explain
# must: Broker 2 doesn't have record second
# must-not: is now the leader.*\s+.*too early to tell
cluster brokers=3
topic tickets assignment=1,2,3
producer till acks=1
produce tickets first from=till
settle
slow b2-c1 by=500ms
begin
cut b1-b2
cut b1-b3
produce tickets second from=till
run 100ms
crash b1
run 12s
