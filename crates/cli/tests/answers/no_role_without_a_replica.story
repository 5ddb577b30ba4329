# From Cruise Control issue 1167. A move has not begun, so its target has no replica.
# ask: why t-0 b3
# must: t-0 is assigned only to .*, so broker 3 has no replica of it
# must-not: learned its role
cluster brokers=3 controllers=3
topic t assignment=2,1
begin
pause c1
reassign t-0 replicas=2,3
run 1s
