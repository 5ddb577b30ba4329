# The producer has never heard of broker 8, which now leads.
# ask: why shop
# must: knows only broker 7, which is down
cluster ids=7
topic orders assignment=7
producer shop
produce orders A from=shop
settle
begin
stop b7
run 15s
add-broker b8
run 10s
reassign orders-0 replicas=8
run 2s
elect unclean orders-0
run 2s
produce orders B from=shop
run 20s
expect orders-0 leader=8
expect shop acknowledged=1
