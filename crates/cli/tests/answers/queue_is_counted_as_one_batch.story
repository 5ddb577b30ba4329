# Once wrong: "15 records waiting", and on the next line "The producer's queue holds 1 record". Right: the queue holds
# 15.
# ask: why shop
# must-not: queue holds 1 record
# must: queue holds 15 records
# must-not: (The leader answers when[\s\S]*){2}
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
