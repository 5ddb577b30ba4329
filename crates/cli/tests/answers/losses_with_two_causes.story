# From Hermes issue 576. An isolated leader acknowledges with acks=1, before and after it is deposed.
# ask: explain
# must: 36 records are lost\.\s+The old leader, broker 1, was cut off, and the new leader never received them
# must: 3 records in t-0 were lost in the same way\. The most recent is record a\d+\. Broker 1 accepted the record when it was no longer the leader
# must-not: records are lost\.\s+Broker 1 accepted the record
cluster brokers=3
topic t assignment=1,2,3
producer p acks=1
produce t w from=p
run 1s
begin
produce t a{n} count=60 rate=4 from=p
run 2s
isolate b1
run 5s
run 4s
