# The acknowledgement is on the wire, so the producer does not wait for a timeout.
# ask: explain
# must: stale leader, broker 1, is acknowledging
# must-not: waits? up to (30|60) s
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
run to 45.501ms steps=1
run to 119799us
isolate b1
run to 8.232697s steps=1
run to 8233083us
close producer-acks-1
start producer-acks-1
produce orders value=OrderPlaced partition=0 acks=1 from=producer-acks-1
run to 58.130608s steps=1
