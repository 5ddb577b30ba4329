# ask: explain
# must: Broker 2 stayed in the ELR after its replica was removed
# must-not: available and known to have every|nothing had been committed without it
# ask: why
# must: Broker 2 stayed in the ELR after its replica was removed
# Broker 2 is elected from the ELR with an empty log, so it must not be called complete.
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
reassign plan orders-0=1,2
run 3s
reassign plan orders-0=1
run 3s
produce orders A
run 3s
stop b2
run 3s
crash b1
run 12s
reassign plan orders-0=1,2
run 3s
start b2
run 15s
expect b2.orders-0 role=leader leo=0
