# ask: explain
# must: Nothing was lost
# must-not: at risk until it is committed
# Broker 2 commits alone, so a commit doesn't end a record's risk.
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
config topic orders min.insync.replicas=1
run 2s
crash b3
run 12s
produce orders key=k{n} rate=1 endless=true from=producer-acks-1
run 3700ms
crash b1
run 15s
expect orders-0 leader=2 isr=2
