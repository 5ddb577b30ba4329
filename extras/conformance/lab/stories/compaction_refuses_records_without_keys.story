# A record without a key from before is dropped, a new one is refused, and so is DeleteRecords.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 segment.ms=100
produce t value=early
run 1s
produce t a value=1
run 1s
config topic t cleanup.policy=compact
run 1s
expect b1.t-0 offsets=1
request produce b1 t-0 value=late as=keyless
request delete-records b1 t-0 before=1 as=deletion
settle
expect keyless error=INVALID_RECORD
expect deletion error=POLICY_VIOLATION
