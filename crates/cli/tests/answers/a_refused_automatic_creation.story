# Two brokers cannot hold the default of three replicas. The client sees only a time-out.
# ask: explain
# must: auto-creation was rejected with INVALID_REPLICATION_FACTOR
cluster brokers=2 auto.create.topics.enable=true default.replication.factor=3
producer shop max.block.ms=5000
begin
produce orders A from=shop
run 6s
