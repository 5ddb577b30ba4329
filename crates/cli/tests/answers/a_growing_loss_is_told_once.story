# A replaced leader goes on losing records for 20 s.
# ask: explain
# must: records are lost
# must-not: (?s)(records are lost.*){6}
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer p acks=1
produce orders warm from=p
settle
begin
produce orders k{n} rate=50 endless=true from=p
run 2s
isolate b1
run 30s
heal all
run 20s
