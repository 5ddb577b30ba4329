# A leader drops the epochs of deleted records, so a returning replica keeps a divergent tail below the leader's log start.
# If it leads before it has learnt that log start, the others truncate committed records, which were deleted anyway.
# Source: LeaderEpochFileCache.endOffsetFor, truncateFromStartAsyncFlush.
cluster brokers=3 replica.fetch.wait.max.ms=10000
topic t assignment=1,2,3
hold b2>b1:fetch
hold b3>b1:fetch
run 11s
request produce b1 t-0 value=old acks=1
run 1s
request produce b1 t-0 value=older acks=1
run 1s
crash b1
release all
run until t-0 leader=2
settle
request produce b2 t-0 value=new
run 1s
hold b2>b3:fetch
request delete-records b2 t-0 before=1
run 100ms
start b1
run until t-0 isr=1,2,3
crash b2
release all
run until t-0 leader=1
run 5s
expect b1.t-0@0 value=old
expect b3.t-0@0 value=old
