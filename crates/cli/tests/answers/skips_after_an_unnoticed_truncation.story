# The consumer has read old0 to old2 at offsets 1 to 3, which an unclean election gives to new0 to new2. It is told to go on at
# offset 4, without a leader epoch to validate, and never gets those three. Source: SubscriptionState.maybeValidatePosition; KIP-320.
# ask: explain
# must: reader skipped 3 offsets of t-0, starting at offset 1. The consumer didn't notice that the log had been truncated below its position
# ask: why reader
# must: skipped 3 offsets
cluster brokers=3
topic t assignment=1,2 unclean.leader.election.enable=true
producer shop
consumer reader
produce t a from=shop
settle
stop b2
run 12s
produce t old{n} count=3 from=shop
run 1s
consume t-0 by=reader
run until reader received=4
crash reader
crash b1
run 12s
start b2
run 20s
produce t new{n} count=5 from=shop
run 5s
start reader
begin
consume t-0 from=4 by=reader
run 10s
expect reader received=6
