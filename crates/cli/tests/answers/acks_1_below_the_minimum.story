# The leader rejects only acks=all writes, and the others pile up on it.
# ask: explain
# must: With acks=1, writes to orders-0 are still accepted, but only broker 1 has them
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
run to 116471us
produce orders key=a{n} first=1 value=order rate=15 endless=true acks=all from=producer
run to 2.375792s steps=1
run to 2382971us
crash b2
run to 2.649779s steps=1
run to 2666271us
crash b3
run to 17.982959s steps=1
run to 18025390us
rate producer 0
produce orders key=b{n} first=1 value=order rate=15 endless=true acks=1 from=producer-acks-1
run to 32.657529s steps=1
