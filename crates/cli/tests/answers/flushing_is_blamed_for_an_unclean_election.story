# ask: why
# must: an unclean election chose broker 2
# must-not: flush
# No disk lost anything, and broker 1 still has the record.
cluster brokers=3
topic parcels assignment=1,2,3 unclean.leader.election.enable=true flush.messages=1
begin
stop b2 b3
run 5s
produce parcels A
settle
crash b1
run 12s
start b2
run 10s
