# The answer with the record is held for longer than request.timeout.ms. The follower has closed that connection by then.
# Source: BrokerBlockingSender.sendRequest.
cluster brokers=2 request.timeout.ms=1000 replica.fetch.wait.max.ms=800 replica.fetch.backoff.ms=60000
topic t assignment=1,2
settle
hold b1>b2:fetch
request produce b1 t-0 value=a acks=1
# Wait: {"until":"time","for_ms":3000}
run 3s
release all
run 1s
expect b2.t-0 leo=0
