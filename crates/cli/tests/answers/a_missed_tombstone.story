# Broker 2 is away until the tombstone of tea has expired.
# ask: explain
# must: kept the deleted key tea
# ask: why prices-0 b2 0
# must: never received the tombstone
cluster brokers=2 log.cleaner.backoff.ms=1000
topic prices assignment=2,1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 delete.retention.ms=500
producer shop
produce prices tea value=3 from=shop
settle
begin
stop b2
settle
run 1s
produce prices tea tombstone=true from=shop
run 1s
produce prices jam value=5 from=shop
run 2s
produce prices oil value=9 from=shop
run 2s
start b2
settle
elect preferred prices-0
settle
