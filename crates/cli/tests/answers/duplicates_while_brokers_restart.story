# Retold from https://github.com/IBM/sarama/issues/1965:
# why are there more records than were sent, after brokers were restarted?
# ask: explain
# must: Record r\d is in data-0 twice|records in data-0 are duplicated
# must: app got no acknowledgement and retried, and without idempotence
cluster brokers=3
topic data assignment=1,2,3 min.insync.replicas=2
producer app acks=all enable.idempotence=false
produce data first from=app
settle
slow b1-b3 by=200ms
begin
produce data r{n} count=8 rate=10 from=app
run 450ms
crash b1
run 15s
