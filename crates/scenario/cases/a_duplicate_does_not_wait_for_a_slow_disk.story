# The first attempt times out after 30 s, but its append finishes. The retry is a duplicate, for which nothing is written.
# Source: UnifiedLog.append, analyzeAndValidateProducerState.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer shop acks=all
produce t a from=shop
settle
begin
slow-disk b1 by=35s
produce t D from=shop
run 34s
expect shop acknowledged=1
run 3s
expect shop acknowledged=2 failed=0
expect t-0 log=a,D
