# Kafka 4.3.1: the first record waits 60 s, 8 of 8.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders warm from=shop
settle
begin
isolate b1
produce orders A from=shop
run 5s
produce orders B from=shop
run 130s
expect shop max-latency=59s..62s
