# Sends fail during the failover, and their records are in no log. Say that no acknowledged record was lost, or say nothing.
# ask: explain
# must: None of those records is in the log
# must-not: Nothing was lost
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer gate delivery.timeout.ms=5000 request.timeout.ms=3000
begin
produce tickets key=t{n} rate=4 count=60 from=gate
run 2s
crash b1
run 20s
