# Broker 1 loses the end of its log twice, and with it the cache entry for the epoch of its last record. When it leads, its follower
# copies that record and is told to truncate it, again and again.
# Source: LeaderEpochFileCache.maybeTruncateNonMonotonicEntries, truncateFromEndAsyncFlush, endOffsetFor.
cluster brokers=2 controllers=3
topic t assignment=1,2
request produce b1 t-0 key=a
roll b1
settle
request produce b2 t-0 key=b
settle
# A clean restart flushes a and b.
roll b1
settle
request produce b2 t-0 key=c
settle
elect preferred t-0
settle
request produce b1 t-0 key=d
settle
expect b1.t-0 epochs=0@0,1@1,2@3 flushed=2
# It restarts before it is fenced, so it still leads, and notes its epoch at the new end of its log.
power-loss b1
start b1
run 1s
expect b1.t-0 log=a,b epochs=0@0,1@1,2@2
# It copies c, which replaces the entry of epoch 1.
run until t-0 leader=2
run until t-0 isr=1,2
settle
expect b1.t-0 log=a,b,c,d epochs=0@0,1@2,2@3
stop b2
settle
power-loss b1
run until t-0 leader=none
start b1
run until t-0 leader=1
run 1s
expect b1.t-0 log=a,b epochs=0@0,6@2
start b2
run until b2.t-0 log=a
run until b2.t-0 log=a,b
run until b2.t-0 log=a
run until b2.t-0 log=a,b
