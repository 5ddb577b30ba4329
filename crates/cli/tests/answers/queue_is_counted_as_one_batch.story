# Once wrong: "15 records waiting", and on the next line "The producer's has 1 record queued". Right: the queue holds
# 15.
# ask: why shop
# must-not: has 1 record queued
# must: has 15 records queued
# must-not: (The leader will respond when[\s\S]*){2}
cluster brokers=2
topic orders assignment=1,2
producer shop
produce orders a from=shop
settle
slow b1-b2 by=1s
begin
produce orders o{n} count=20 size=20KB from=shop
run 500ms
expect shop sent=21 acknowledged=1
