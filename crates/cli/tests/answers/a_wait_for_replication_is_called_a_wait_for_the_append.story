# The leader appends B at once. The first attempt times out because a follower cannot fetch, and the retry is appended again.
# Expected: the record was waiting for broker 2 to replicate it.
# ask: why shop
# must: spent 3\.6 s waiting to be replicated.*waiting for broker 2
# must-not: to append it
cluster brokers=2
topic orders assignment=1,2
producer shop enable.idempotence=false request.timeout.ms=3000
produce orders A from=shop
settle
begin
hold b2-b1
produce orders B from=shop
run 100ms
expect b1.orders-0 log=A,B
run 3.5s
release all
run until shop acknowledged=2
