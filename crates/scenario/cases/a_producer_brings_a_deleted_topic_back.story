# auto.create.topics.enable is true by default, so the producer brings the topic back with one replica.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
begin
delete-topic orders
run 2s
produce orders B
run 125s
expect producer failed=0
expect orders-0 log=B
