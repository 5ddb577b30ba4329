# On 3.6, a topic gets a partition with a replica on a stopped broker, which then returns and takes the lead.
cluster brokers=2 kafka=3.6
topic t assignment=1,2
stop b2
settle
create-partitions t 2 assignment=2,1
settle
produce t a partition=1
settle
start b2
settle
elect preferred t-1
settle
produce t b partition=1
settle
