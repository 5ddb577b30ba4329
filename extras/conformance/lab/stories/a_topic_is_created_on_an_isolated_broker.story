# A topic is created with a replica on an isolated broker.
cluster brokers=3
topic old assignment=1,2,3
begin
isolate b1
run until old-0 leader=2
topic t assignment=3,1/2,1
run 1s
heal all
settle
