# Deleted records come back without their epochs, so the follower is not told to truncate. Its log ends inside the new leader's
# first batch, and it cannot append that batch. Only a new copy helps.
# Source: UnifiedLog.append (UnexpectedAppendOffsetException); AbstractFetcherThread.markPartitionFailed.
cluster brokers=2
topic t assignment=1,2
stop b2
run 12s
request produce b1 t-0 value=old
run 6s
request delete-records b1 t-0 before=1
run 1s
crash b1
run until t-0 leader=none
start b2
settle
elect unclean t-0
run until b2.t-0 role=leader
request produce b2 t-0 value=new{n} count=2
settle
start b1
run 1min
expect b1.t-0 log=old
expect t-0 isr=2
lose-disk b1
start b1
run until t-0 isr=1,2
expect b1.t-0 log=new0,new1
