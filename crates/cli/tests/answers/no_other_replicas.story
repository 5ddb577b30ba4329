# Once wrong: One broker, one copy. The caption says "Other replicas hold the same data". Right: there is no other copy,
# and the partition goes offline.
# ask: explain
# must-not: Other replicas hold the same data
# must: only replica on broker 1
# must-not: Other replicas
cluster brokers=1
topic events assignment=1
capacity b1 2.5MB
begin
produce events e{n} count=3 size=1MB
run 15s
expect events-0 leader=none
