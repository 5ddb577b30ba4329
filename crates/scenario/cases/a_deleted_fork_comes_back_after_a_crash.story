# A leader that deleted the start of an epoch lets a follower keep a diverged record below its log start. A crash brings it back.
# Source: LeaderEpochFileCache.endOffsetFor, truncateFromStartAsyncFlush; LogLoader.load.
cluster brokers=2
topic t assignment=1,2
settle
begin
isolate b1
request produce b1 t-0 value=old acks=1
run until b2.t-0 role=leader
request produce b2 t-0 value=a acks=1
request produce b2 t-0 value=b acks=1
run 1s
request delete-records b2 t-0 before=1
run 1s
heal all
settle
crash b1 b2
cut b1-b2
start b1 b2
run 12s
expect b1.t-0 log=old,b
expect b2.t-0 log=a,b
