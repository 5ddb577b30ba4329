# There is no new replica. The reassignment waits for broker 2, which it keeps.
# ask: explain
# must: waits until every replica it keeps is in the ISR
# must-not: The new replicas
cluster brokers=3
topic orders assignment=1,2,3
crash b2
run 15s
begin
reassign orders-0 replicas=1,2
run 60s
expect orders-0 reassigning=true
