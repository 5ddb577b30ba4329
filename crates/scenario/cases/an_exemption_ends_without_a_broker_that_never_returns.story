# Broker 1 never returns from the crash that caused an unclean election, and is moved out of the partition.
# Minutes later three healthy replicas lose an acknowledged record, because a safety rule is off. The checker must say so.
cluster brokers=4
topic orders assignment=1,2,3 unclean.leader.election.enable=true
begin
hold-replica b2 orders-0
hold-replica b3 orders-0
run until orders-0 isr=1 max=60s
produce orders old acks=1
settle
crash b1
run until orders-0 leader=2 max=10min
release-replica b3 orders-0
reassign orders-0 replicas=2,3,4
config topic orders unclean.leader.election.enable=false
produce orders a
run 2min
expect orders-0 replicas=2,3,4 isr=2,3,4 log=a
rule leaving-member-holds-high-watermark off
hold b2>c1:alter-partition
hold-replica b3 orders-0
produce orders b acks=1
run 50s
producer till
produce orders paid from=till
run until till acknowledged=1
crash b2
run until orders-0 leader=3
run 5s
expect till lost=1
expect finding I-09 I-10 I-11 I-12 I-13 I-16 I-20
