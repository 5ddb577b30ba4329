# ask: explain
# must: (?s)reassign plan orders-0=1\n.*acknowledged with only one copy
# must-not: (?s)only one copy.*reassign plan orders-0=1\n|min.insync.replicas=1
# With one replica, acks=all acknowledges a single copy, and the caption has to say so.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer max.in.flight.requests.per.connection=1
producer producer-acks-1 acks=1
producer producer-acks-0 acks=0
produce orders value=order from=producer-acks-0
produce orders value=order from=producer-acks-1
produce orders value=order count=1
consume orders-0
settle
run 6s
slow producer by=100ms where=wire
slow producer-acks-1 by=80ms where=wire
slow producer-acks-0 by=100ms where=wire
slow consumer by=80ms where=wire
slow b1-b2 by=170ms where=wire
slow b1-b3 by=190ms where=wire
slow b2-b3 by=180ms where=wire
run 1030ms
begin
say free-play "Kafka keeps three copies of this log. Can you still lose a record?"
run 3s
produce orders key=k{n} rate=15 endless=true
run 3s
reassign plan orders-0=1,2
run 3s
reassign plan orders-0=1
run 10s
expect orders-0 replicas=1 isr=1
