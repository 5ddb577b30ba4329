# Kafka's fetcher finishes every append, so broker 3 advances about every 40 s.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all
begin
produce orders k{n} rate=15 count=9000 from=shop
run 2s
slow-disk b3 by=40s
run 200s
expect orders-0 isr=1,2
expect b3.orders-0 leo=1000..
