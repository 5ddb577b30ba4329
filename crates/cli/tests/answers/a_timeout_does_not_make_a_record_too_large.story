# The transaction has timed out, but the producer rejects the record by itself, for its size.
# ask: why app
# must: failed with MESSAGE_TOO_LARGE\.\s+Step by step
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer app transactional.id=app transaction.timeout.ms=3000
run 2s
begin
transaction begin app
produce orders A from=app
run 20s
produce orders B size=3MB from=app
run 1s
