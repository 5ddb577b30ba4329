# Broker 3 has lost its disk, and broker 2 still has all five records.
# Expected: keep broker 3 down, elect broker 2, and only then start broker 3. That loses nothing, and it is what the runbook says.
# ask: why b3
# must: To fix this, trigger an unclean election to make broker 2 the leader of audit-0, then start broker 3
# must-not: To fix this, restart (it|broker 3)\.
# ask: why audit-0
# must: Keep broker 3 down
# must-not: first start broker 3
# must: unclean election
cluster brokers=3
topic audit assignment=3,2
producer shop
produce audit key=a{n} count=5 from=shop
settle
stop b2
settle
begin
lose-disk b3
run 12s
start b2
run 12s
expect b2.audit-0 leo=5
expect shop lost=0
