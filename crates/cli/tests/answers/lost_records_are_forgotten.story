# Four acknowledged records are lost in a failover, and the producer goes on writing.
# Right: the count of lost records never falls, and the list has all four, however long the run is.
# ask: explain
# must: - 4 records in orders-0 were lost
# must-not: (Two|Three) records are lost|Record m23 is lost
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1 linger.ms=0
produce orders A from=shop
settle
begin
produce orders key=m{n} count=900 rate=20 from=shop
run 1s
isolate b1
run 200ms
crash b1
run 60s
expect shop lost=4
