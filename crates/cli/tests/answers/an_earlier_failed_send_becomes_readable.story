# Record E times out on the leader, and is committed after later records were sent.
# ask: explain
# must: The send of record E failed, yet consumers can now read it
# Free play: one partition with three copies, on a network slowed until one sees messages travel.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
# acks is a setting of the producer, so there is one for each value. With one request in flight, quick sends share a batch.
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
run to 235.754ms steps=1
run to 264802us
isolate b3
run to 2.512032s steps=1
run to 2660879us
produce orders value=OrderPlaced partition=0 acks=all from=producer
run to 8.271052s steps=1
run to 8493143us
crash b2
run to 8.59336s steps=1
run to 8601472us
produce orders value=OrderPlaced partition=0 acks=all from=producer
run to 128.629589s steps=1
run to 128769615us
produce orders value=OrderPlaced partition=0 acks=0 from=producer-acks-0
run to 129.017632s steps=1
run to 129079605us
crash b1
run to 138.129589s steps=1
run to 138134887us
heal b3
slow b1-b3 by=190000us where=wire
slow b2-b3 by=180000us where=wire
slow b3-producer by=100000us where=wire
slow b3-producer-acks-1 by=80000us where=wire
slow b3-producer-acks-0 by=100000us where=wire
slow b3-consumer by=80000us where=wire
run to 139.132639s steps=1
run to 139164837us
start b2
run to 140.136302s steps=1
run to 140152798us
start b1
run to 190.111196s steps=1
