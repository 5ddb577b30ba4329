# A crash brings deleted records back without their leader epochs, so a follower keeps a different record among them.
# Source: LogLoader.load; LeaderEpochFileCache.truncateFromStartAsyncFlush, endOffsetFor.
cluster brokers=2 broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=500
topic t assignment=1,2
cut b1-b2
request produce b1 t-0 key=x acks=1
run 100ms
crash b1
heal all
settle
produce t a
settle
produce t b
settle
request delete-records b2 t-0 before=1
run until answer error=NONE
crash b2
start b2
settle
start b1
settle
expect b2.t-0 log=a,b
expect b1.t-0 log=x,b
