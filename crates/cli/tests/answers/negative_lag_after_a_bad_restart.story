# Retold from https://github.com/birdayz/kaf/issues/303:
# why is the lag of a group negative?
# ask: why search
# must: Why does group search have a negative lag on joined-0
# must: lost power .* dropped from 5 to 0
cluster brokers=3 offsets.topic.num.partitions=1
topic joined assignment=1
consumer app group.id=search auto.offset.reset=earliest
subscribe joined by=app
produce joined j{n} count=5
run 12s
stop app
run 1s
begin
power-loss b1
run 10s
start b1
run 10s
