# Once wrong: When the coordinator has timed the transaction out, the caption changes to "app has a transaction open.
# Send records, then commit". Right: it was aborted after transaction.timeout.ms, and the next send will fail.
# ask: explain
# must: timed out|transaction\.timeout\.ms
# must: The coordinator has ended the transaction, but “app” doesn't know
cluster brokers=3
topic out assignment=1,2,3
producer app transactional.id=t transaction.timeout.ms=10000
run 2s
begin
transaction begin app
produce out a from=app
run 25s
expect app transaction-state=CompleteAbort
