# Only broker 3 has fetched A, but broker 2 comes before it in the assignment.
# ask: explain
# must: Record A is lost.*\n.*Broker 3 had a longer log, but the first live ISR member in the assignment wins
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders first from=shop
settle
cut b1-b2
produce orders A from=shop
run 1s
begin
crash b1
run 15s
expect orders-0 leader=2
