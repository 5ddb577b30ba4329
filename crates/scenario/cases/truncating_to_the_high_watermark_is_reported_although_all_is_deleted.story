# The invariants on committed records also hold for a log that is wholly deleted. Only a leader with a divergent tail excuses
# a follower that truncates there, and here all replicas have the same record.
cluster brokers=3
topic t assignment=1,2,3
rule truncation-by-epoch off
hold b2>b1:fetch
hold b3>b1:fetch
run 1s
request produce b1 t-0 value=a
step b2>b1:fetch
step b3>b1:fetch
run 10ms
hold b1>b2:fetch
hold b1>b3:fetch
release b2>b1:fetch
release b3>b1:fetch
run until b1.t-0 hw=1
request delete-records b1 t-0 before=1
run 10ms
expect b1.t-0 log-start=1
hold b3>b2:fetch
crash b1
run until t-0 leader=2
run 1s
expect b3.t-0 leo=0
crash b2
run until t-0 leader=3
run 1s
expect finding I-12 I-13 I-16
