# Kafka 4.3.1's producer switches to the new leader after 60 s.
# ask: explain
# must: retrying at broker 1, because that broker's REQUEST_TIMED_OUT triggers no metadata refresh
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop 
produce orders warm from=shop
settle
begin
produce orders k{n} rate=1 endless=true from=shop
run 2s
isolate b1
run 45s
