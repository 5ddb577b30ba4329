# Kafka 4.3.1's producer retries at broker 1 until the send fails after 120 s.
# ask: explain
# must: retrying at broker 1, because that broker's REQUEST_TIMED_OUT triggers no metadata refresh
# ask: why
# must: retrying at broker 1
# must: still waiting in 75 s .delivery.timeout.ms.
# ask: why shop
# must: REQUEST_TIMED_OUT before the producer noticed its own timeout
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop 
produce orders warm from=shop
settle
begin
isolate b1
produce orders A from=shop
run 45s
