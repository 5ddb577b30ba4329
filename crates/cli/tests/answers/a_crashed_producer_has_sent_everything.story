# B is in the leader's socket when its producer crashes, and is appended later.
# ask: explain
# must: You crashed “shop”
# must-not: Unsent records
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
