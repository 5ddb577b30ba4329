# Retold from https://github.com/oleksiyk/kafka/issues/63:
# why is the order of records changed after a leader failed?
# ask: explain
# must: Record early is out of order in mytopic-0, because record late overtook it
# must: “app” isn't idempotent
# ask: why app
# must: Why is record early out of order
# must: broker 1 responded with NOT_LEADER_OR_FOLLOWER
cluster brokers=2
topic mytopic assignment=1,2
producer app acks=all enable.idempotence=false linger.ms=0 metadata.max.age.ms=5000
produce mytopic first from=app
settle
begin
isolate b1
produce mytopic early from=app
run 16s
produce mytopic late from=app
run 1s
heal b1
run 20s
