# On Kafka 4.3.1, the first request waited 50 s.
# ask: why shop
# must: close the connection in 25 s, unless
# must: only checks request.timeout.ms when its sender thread wakes up
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop 
produce orders warm from=shop
settle
begin
pause b1
produce orders A from=shop
run 20s
produce orders B from=shop
run 5s
