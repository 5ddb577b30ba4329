# The only broker is recovering its log, and will be back in less than a minute.
# Expected: the first sentence names the log recovery, and the second says how long to wait.
# ask: why orders-0
# must: no leader because broker 1 is still recovering its logs.*\n.*on its own in about 3\d s
# must-not: No fix was found
# ask: explain
# must-not: Unresolved: orders-0 has no leader\.\n
# ask: why b1
# must: \A(.*\n){0,3}.*recovering its logs
cluster brokers=1
topic orders assignment=1
produce orders key=m{n} count=6 size=900KB
settle
bandwidth b1 100KB/s only=disk
begin
crash b1
start b1
run 20s
expect orders-0 leader=none
