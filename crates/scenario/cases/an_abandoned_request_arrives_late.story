# Kafka 4.3.1 stored D, E, D.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders C from=shop
settle
begin
cut shop-b1
produce orders D from=shop
run 35s
heal all
run 10s
produce orders E from=shop
run 30s
expect orders-0 log=C,D,E,D
