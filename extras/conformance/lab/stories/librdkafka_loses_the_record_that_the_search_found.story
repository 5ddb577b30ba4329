# A default librdkafka producer and a default topic lose an acknowledged record with three faults.
# Source: the story that `highwater find-loss --allow isolate,lose-disk` writes, without its captions.
cluster brokers=3
topic orders assignment=1,2,3
producer shop client=librdkafka
begin
isolate b2
run 10.25s
expect orders-0 leader=1 isr=1,3
isolate b3
run 9s
expect orders-0 leader=1 isr=1
produce orders key=paid partition=0 from=shop
run until shop acknowledged=1
lose-disk b1
run 9s
expect orders-0 leader=none isr=none
# The report of the new directory races with the unfencing. The search's run has the unfencing first.
hold b1>c1:forwarding
start b1
run until b1 state=running
release all
run 250ms
expect orders-0 leader=none isr=none
heal b2-c1
heal b2-b1
run 1.5s
expect orders-0 leader=1 isr=1,2
heal b3
run 2.25s
run 1s
expect shop acknowledged=1 lost=1
expect orders-0 leader=1 leo=0
