# TCP's next retransmission is at about 26 s. Kafka 4.3.1 took 26.5 s.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders warm from=shop
settle
begin
cut shop-b1
produce orders A from=shop
run 14s
heal all
run 30s
expect shop max-latency=26s..27s
