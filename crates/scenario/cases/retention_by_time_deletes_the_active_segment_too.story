# A segment expires by its newest record. If all have expired, a new one is rolled first, and the log is empty.
# Source: UnifiedLog.deleteRetentionMsBreachedSegments, deleteSegments.
cluster brokers=1 log.retention.check.interval.ms=1000
topic t assignment=1 retention.ms=10000
run 30s
begin
produce t old
run 8s
produce t new
run 8s
expect t-0 log=old,new
run until t-0 log-start=2
expect time at=18s..19.1s
expect t-0 leo=2 size=0
