# A send with other acks uses a copy of the producer. Faults from before and after it started apply to it too.
cluster brokers=3
topic orders assignment=1,2,3
produce orders warm
settle
begin
cut producer
produce orders A acks=1
run 1s
expect orders-0 leo=1
heal producer
run until producer-acks-1 acknowledged=1
slow producer-b1 by=300ms
produce orders B acks=1
run until producer-acks-1 acknowledged=2
expect producer-acks-1 latency=600ms..620ms
heal producer-b1
# One response is lost in all, whichever producer it is for. Without idempotence, the retry is a duplicate.
lose b1>producer
produce orders C acks=1
run until producer-acks-1 acknowledged=3
expect orders-0 leo=5
produce orders D
run 50ms
expect producer acknowledged=2
pause producer
produce orders E acks=1
produce orders F acks=0
run 1s
expect orders-0 leo=6
resume producer
run 1s
expect orders-0 leo=8
