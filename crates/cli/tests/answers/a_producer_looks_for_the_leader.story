# The producer knows only brokers that are down, so its record is not on its way yet.
# ask: explain
# must: The producer is looking for the leader
# Free play: one partition with three copies, on a network slowed until one sees messages travel.
cluster brokers=3 seed=4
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
run to 45.501ms steps=1
run to 118129us
crash b1
run to 8.01572s steps=1
run to 8124681us
start b1
run to 8.297215s steps=1
run to 8423019us
crash b1
run to 8.423381s steps=2
run to 8523025us
crash b3
run to 18.275327s steps=1
run to 18354112us
produce orders value=OrderPlaced partition=0 acks=all from=producer
run to 30.334691s steps=1
