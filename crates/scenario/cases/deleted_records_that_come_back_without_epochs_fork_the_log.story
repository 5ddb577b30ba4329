# A wholly deleted log comes back after a crash without its leader epochs, so its divergence from a new leader goes unnoticed.
# Source: LogLoader.load, LeaderEpochFileCache.truncateFromEndAsyncFlush, AbstractFetcherThread.partitionFetchState.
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
request produce b2 t-0 value=new
settle
request produce b2 t-0 value=next
settle
start b1
run until t-0 isr=1,2
settle
expect b2.t-0@0 value=new
expect b1.t-0@0 value=old
expect b1.t-0@1 value=next
