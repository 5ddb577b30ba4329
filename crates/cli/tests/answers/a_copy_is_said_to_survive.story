# ask: explain
# must: Record A is lost
# must-not: still on another broker
# ask: why
# must: doesn't guarantee that the record was flushed
# One action erases every copy.
cluster brokers=3
topic parcels assignment=1,2,3
begin
produce parcels A
settle
power-loss b1 b2 b3
run 1s
