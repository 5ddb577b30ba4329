# Without waiting for a majority, a record is committed on one disk.
# Source: LeaderState.maybeUpdateHighWatermark.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
rule commit-needs-majority off
isolate c1
run 1s
expect finding Q-03
