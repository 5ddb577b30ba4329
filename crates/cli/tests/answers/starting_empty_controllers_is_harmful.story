# Two of three controllers have lost their disks. Starting them all doesn't work, and halts the brokers.
# ask: why
# must: No safe fix
# must: halt
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
begin
stop c3
run 10s
config topic orders retention.ms=-1
run 5s
lose-disk c1 c2
run 30s
