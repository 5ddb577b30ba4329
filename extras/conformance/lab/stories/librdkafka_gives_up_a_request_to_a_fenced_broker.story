# The broker is missing from the next metadata, so the request is retried long before socket.timeout.ms.
cluster brokers=2
topic t assignment=1,2
topic u assignment=2
producer app client=librdkafka topic.metadata.refresh.interval.ms=1000 request.timeout.ms=300000
produce u hello from=app
run until app acknowledged=1
hold b2>b1:fetch
run 1s
produce t first from=app
run 2s
cut b1-c1
run until t-0 leader=2
run 8s
expect b2.t-0 log=first
