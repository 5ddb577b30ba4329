# Kafka 3.9 with acks=all and min.insync.replicas=2 loses an acknowledged record with three faults.
# Source: the story that `highwater find-loss --allow isolate,lose-disk` writes, without its captions.
cluster brokers=3 kafka=3.9
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
begin
isolate b2
run 9s
expect orders-0 leader=1 isr=1,3
produce orders key=paid partition=0 from=shop
run until shop acknowledged=1
isolate b1
run 8s
expect orders-0 leader=3 isr=3
lose-disk b3
run 8s
expect orders-0 leader=none isr=3
# The report of the new directory races with the unfencing. The search's run has the unfencing first.
hold b3>c1:forwarding
start b3
run until b3 state=running
release all
run 250ms
expect orders-0 leader=none isr=3
heal b1-c1
heal b1-b3
run until orders-0 isr=1,3
expect orders-0 leader=3 isr=1,3
heal b2
run until orders-0 isr=1,2,3
expect shop acknowledged=1 lost=1
expect orders-0 leader=3 leo=0
