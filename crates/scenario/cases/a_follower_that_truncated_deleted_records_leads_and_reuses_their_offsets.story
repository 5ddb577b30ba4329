# A follower truncates a committed record to agree with a leader that has a divergent tail among deleted records. It is
# still in the ISR, so it is elected next, and gives the offset of that record to a new one.
# Source: LeaderEpochFileCache.endOffsetFor, truncateFromStartAsyncFlush.
# Lab: replica.lag.time.max.ms=120000
cluster brokers=3
topic t assignment=1,2,3
hold b2>b1:fetch
hold b3>b1:fetch
run 1s
request produce b1 t-0 value=old acks=1
run 1s
crash b1
run until t-0 leader=2
release all
settle
request produce b2 t-0 value=new as=committed
settle
expect committed error=NONE
hold b1>b2:fetch
start b1
run until b1 state=running
hold b3>b2:fetch
run 1s
request delete-records b2 t-0 before=1 timeout=1s
run 2s
# Broker 1 joins the ISR by a fetch at the leader's log start, and gets no response.
hold b2>b1:fetch
release b1>b2:fetch
run until t-0 isr=1,2,3
hold b3>b1:fetch
crash b2
run until t-0 leader=1
run 1s
expect b3.t-0@0 value=new
step b3>b1:fetch
run 1s
expect t-0 isr=1,3
expect b3.t-0 leo=0
crash b1
run until t-0 leader=3
run 1s
request produce b3 t-0 value=again as=reused
run 1s
expect reused error=NONE
expect b3.t-0@0 value=again
