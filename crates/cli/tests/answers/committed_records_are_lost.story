# The last known leader has lost power, and with it records that were committed.
# ask: explain
# must: \d+ records are lost, including \d+ that were committed with acks=all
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
run to 108329us
produce orders key=a{n} first=1 value=order rate=15 endless=true acks=all from=producer
run to 4.389396s steps=1
run to 4441367us
crash b2
run to 4.588815s steps=1
run to 4591467us
crash b3
run to 16.308167s steps=1
run to 16342191us
power-loss b1
run to 26.108069s steps=1
run to 26125556us
start b2
run to 27.841385s steps=1
run to 27877125us
start b3
run to 31.041353s steps=1
run to 31077024us
start b1
run to 35.893117s steps=1
