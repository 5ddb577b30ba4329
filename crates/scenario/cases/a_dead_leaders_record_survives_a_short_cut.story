# Kafka 4.3.1 kept the record in 3 of 3 runs.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders warm from=shop
settle
run 100ms
begin
cut b1-b2
cut b1-b3
produce orders A from=shop
run 100ms
crash b1
run 1s
heal all
run 15s
expect shop lost=0
