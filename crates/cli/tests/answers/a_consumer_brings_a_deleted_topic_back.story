# auto.create.topics.enable is true by default, and default.replication.factor is 1.
# ask: explain
# must: created with only one replica
# ask: run
# must: Topic 'orders' already exists, so this line has no effect
cluster brokers=3
topic orders assignment=1,2,3
consumer app
consume orders-0 by=app
settle
begin
delete-topic orders
run 3s
topic orders assignment=1,2,3
run 1s
