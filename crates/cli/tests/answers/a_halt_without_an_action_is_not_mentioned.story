# The disk fills up while the story only waits.
# Expected: broker 1 halted because its disk was full, and orders-0 has no leader.
# ask: explain
# must: orders-0 has no leader
# must: halted
cluster brokers=1
topic orders assignment=1
capacity b1 1MB
produce orders key=m{n} count=20 rate=2 size=100KB
begin
run 20s
expect b1 disk=full
