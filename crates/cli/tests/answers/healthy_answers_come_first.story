# The group lost its offsets, and the next consumer skipped five records.
# Expected: they are the first answer, followed by auto.offset.reset=earliest or a reset of the group's offsets.
# ask: why again
# must: auto\.offset\.reset=earliest
# must: \A(.*\n){0,4}.*skipped
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2,3
consumer app group.id=billing auto.offset.reset=earliest
subscribe orders by=app
produce orders A
run until billing.orders-0 saved=1
close app
run until billing members=0
begin
produce orders key=m{n} count=5
run 1s
groups delete billing
consumer again group.id=billing
subscribe orders by=again
run 15s
expect again received=0
