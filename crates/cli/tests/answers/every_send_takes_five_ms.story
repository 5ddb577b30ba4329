# Retold from https://github.com/xtdb/xtdb/pull/5452:
# why does each synchronous send take 5 ms longer since Kafka 4?
# ask: why log-0 1
# must: \?\s+The record spent 5 ms in the producer before it was sent\.
# must: linger\.ms
cluster brokers=1
topic log assignment=1
producer app
produce log first from=app
settle
begin
produce log second from=app
settle
