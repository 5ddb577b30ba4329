# Closing an application closes all its producers, each of which first sends what it has buffered (KafkaProducer.close).
cluster brokers=3
topic orders assignment=1,2,3
producer shop linger.ms=60000 delivery.timeout.ms=120000
begin
produce orders A acks=1 from=shop
run 1s
close shop
run 1s
expect orders-0 log=A
start shop
# A copy that is already in the wanted state, or whose sending has ended with it, is left alone.
start shop-acks-1
produce orders k{n} count=100 rate=10 acks=1 from=shop
crash shop shop-acks-1
rate shop-acks-1 0
# A send starts it again.
produce orders B acks=1 from=shop
close shop-acks-1
run 1s
expect orders-0 log=A,B
