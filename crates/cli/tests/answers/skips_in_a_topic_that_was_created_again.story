# A consumer keeps its position by the name of a partition, so it never gets b0 and b1. Source: SubscriptionState.assignment.
# ask: explain
# must: consumer skipped 2 offsets of t-0, starting at offset 0. The consumer had kept its position from a deleted topic
cluster brokers=1
topic t assignment=1
produce t a{n} count=2
consume t-0
run 1s
begin
pause consumer
delete-topic t
run 1s
topic t assignment=1
run 1s
producer q
produce t b{n} count=4 from=q
run 1s
resume consumer
run 5s
expect consumer received=4
