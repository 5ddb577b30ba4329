# ask: why
# must: add a broker.*lower offsets.topic.replication.factor to 2
# The offsets topic needs three brokers.
cluster brokers=2 offsets.topic.num.partitions=1
topic jobs assignment=1,2
consumer app group.id=workers
begin
subscribe jobs by=app
run 20s
