# From ClickHouse issue 6414. A restarted consumer reads nothing while the coordinator still counts its previous process.
# ask: explain
# must-not: start c\s+\S+ s\s+Client c is reading t-0
# must: c reread \d+ records from t-0
cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic t assignment=1
consumer c group.id=g enable.auto.commit=false auto.offset.reset=earliest
subscribe t by=c
run 6s
begin
produce t a{n} count=20 rate=2
run 3s
commit by=c
run 4s
crash c
run 2s
start c
run 20s
run 40s
