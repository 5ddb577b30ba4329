# Retold from https://github.com/confluentinc/librdkafka/issues/4146:
# why is acks=all so slow with many requests in flight?
# ask: why perf-0 20
# must: \?\s+The record spent [\d.]+ ms waiting for the leader to append it\.
# must: handles one request at a time on each connection
cluster brokers=3
topic perf assignment=1,2,3
producer app acks=all enable.idempotence=false linger.ms=0 max.in.flight.requests.per.connection=1000
produce perf first from=app
settle
slow b1-b2 by=20ms
begin
produce perf r{n} count=20 rate=200 from=app
run 3s
