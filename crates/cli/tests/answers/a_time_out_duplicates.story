# The answer is later than request.timeout.ms, so a producer without idempotence sends the record again.
# ask: why app
# must: timed out .* while waiting for broker 1 \(request\.timeout\.ms\)
# must: “app” isn't idempotent
cluster brokers=1
topic orders assignment=1
producer app enable.idempotence=false request.timeout.ms=1000
produce orders first from=app
settle
begin
hold b1>app
produce orders again from=app
run 1100ms
release b1>app
run 5s
expect orders-0 log=first,again,again
