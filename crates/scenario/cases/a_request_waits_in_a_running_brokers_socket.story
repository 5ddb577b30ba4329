# B has reached the leader's socket, behind A. The leader reads it when it has responded to A, although the producer is dead.
# Source: observed on 4.3.1, in 3 of 3 runs.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders w from=shop
settle
begin
pause b3
produce orders A from=shop
run 500ms
produce orders B from=shop
run 1s
crash shop
run 1s
resume b3
run 3s
expect orders-0 log=w,A,B
