# The remedy for too_few_brokers_for_the_offsets_topic.story works.
# ask: why
# must-not: can't be created
cluster brokers=2 offsets.topic.num.partitions=1
topic jobs assignment=1,2
consumer app group.id=workers
begin
subscribe jobs by=app
run 20s
add-broker b3
run 30s
expect app assigned=jobs-0
