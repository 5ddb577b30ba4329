# The connection drops at once, and the record spends three seconds in the producer's backoff.
# ask: why shop
# must: spent [\d.]+ s backing off .*retry\.backoff\.ms
# must: connection to broker 1 dropped
# must-not: \d s waiting for a response
cluster brokers=3
topic clicks assignment=1,2,3 min.insync.replicas=2
producer shop retry.backoff.ms=3000 retry.backoff.max.ms=3000
produce clicks warm from=shop
settle
begin
lose b1>shop
produce clicks click from=shop
run 10s
expect shop acknowledged=2
