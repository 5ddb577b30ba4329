# From confluent-kafka-python issue 264. A producer that exits without flush() drops its queue.
# ask: explain
# must: You crashed “p”\. t-0 still has no leader\.\s+Unsent records exist only in the producer's memory
cluster brokers=1
topic t assignment=1
producer p client=librdkafka message.timeout.ms=10000
stop b1
run 5s
begin
produce t a from=p
run 12s
produce t b from=p
run 1s
crash p
run 1s
start b1
run 12s
