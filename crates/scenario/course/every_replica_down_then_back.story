# When every replica is stopped, the partition is offline. Only a replica from the ISR or the ELR can become its leader again.
# Source: PartitionChangeBuilder.electLeader, populateTargetElr; KIP-966. Recording stopped_one_by_one_and_started_again.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders value=a{n} count=2 acks=1
settle
run 6s
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "Three in-sync replicas are about to be stopped one by one." "A broker that shuts down cleanly leaves a file on its disk to show that no data is missing."
focus orders-0
run 20ms
stop b3
run until b3 state=down
say two "Broker 3 is out of the ISR." "Broker 3 has only just stopped, and the leader doesn't know yet. The two remaining members are just enough to satisfy min.insync.replicas."
expect orders-0 leader=1 epoch=0 partition-epoch=1 isr=1,2 elr=
run 20ms
stop b2
run until b2 state=down
say one "Broker 2 has left the ISR, but can still be elected." "It is now an eligible leader replica (ELR). Nothing more can be committed while the ISR is too small, so broker 2 is guaranteed to have every committed record."
expect orders-0 leader=1 epoch=0 partition-epoch=2 isr=1 elr=2
request produce b1 orders-0 value=refused acks=all as=all
run until all error=NOT_ENOUGH_REPLICAS
expect all base-offset=-1
request produce b1 orders-0 value=c2 acks=1 as=one
run until one error=NONE
expect one base-offset=2
expect orders-0 leo=3 hw=2
say frozen "Record C (acks=all) is rejected, and D (acks=1) isn't committed." "Broker 1 is the only member of the ISR, and it has D. But with too few in-sync replicas, the high watermark stays at 2."
focus orders-0@2 high-watermark
describe orders
run 6s
stop b1
run until b1 state=down
say offline "The partition has no leader." "The ISR is empty. Brokers 1 and 2 are eligible for election, and the controller remembers which broker was the last leader."
ask first "Broker 3 is started first. Which broker is the leader then?"
answer wrong "Broker 3, the only one that is up" "orders-0 leader=3" "It would be the leader after an unclean election, which can lose committed records." replace="start b3" with="start b3; run 5s; elect unclean orders-0"
answer wrong "Broker 1, which was the last leader" "orders-0 leader=1" "It would be the leader if it were started too. A broker that is down can't be elected." replace="start b3" with="start b1 b3"
answer right "There is no leader" "orders-0 leader=none" "Broker 3 is neither in sync nor eligible. The controller waits for broker 1 or 2."
expect orders-0 leader=none epoch=1 partition-epoch=3 isr= elr=1,2 last-known-elr=1
describe orders
run 10s                                 # the old sessions end, so that the brokers can register at once
start b3
run until b3 state=running
run 1s
reveal
say three "Broker 3 is up, but it can't be elected." "It is neither in sync nor eligible. It is only missing D, which was never committed, but the controller has no way of knowing that."
expect orders-0 leader=none epoch=1 partition-epoch=3
start b2
run until orders-0 leader=2
say leads "Broker 2 is eligible, so it becomes the leader." "It shut down cleanly, so it has every committed record. Record D was never committed and is now lost."
show until b2.orders-0 role=leader
expect orders-0 epoch=2 elr=1 last-known-elr=
run until orders-0 isr=2,3
expect orders-0 leader=2 epoch=2 partition-epoch=5 elr=
run until b2.orders-0 role=leader
expect b2.orders-0 leo=2 epochs=0@0,2@2
describe orders
run 20ms
start b1
run until b1.orders-0 leo=2
say cut "Broker 1 comes back and truncates D." "That record was written with acks=1 and existed only on broker 1. If that broker had been started first, it would have become the leader and kept D."
run until orders-0 isr=1,2,3
settle
expect orders-0 leader=2 epoch=2 partition-epoch=6 elr= leo=2 hw=2
expect b1.orders-0 leo=2 hw=2
run 20ms
