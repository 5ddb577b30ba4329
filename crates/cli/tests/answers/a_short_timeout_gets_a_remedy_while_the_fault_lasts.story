# ask: why
# must: raise delivery.timeout.ms on the producer from 30000 to 120000
# A follower that has stopped fetching stays in the ISR for longer than the producer tries.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer request.timeout.ms=10000 delivery.timeout.ms=30000
produce orders A
settle
begin
cut b1-b3
produce orders D
run 60s
expect producer failed=1
