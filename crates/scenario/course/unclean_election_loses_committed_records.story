# An unclean election picks a leader that is missing committed records. They are lost for good when the old leader returns.
# Source: PartitionChangeBuilder.electLeader (UNCLEAN); ReplicationControlManager.electLeaders. The numbers of recording an_unclean_election_by_command.
cluster brokers=3
topic orders assignment=1,2,3    # min.insync.replicas=1, Kafka's default
producer producer
consumer consumer
produce orders value=a0 from=producer
settle
consume orders-0 from=0 by=consumer
stop b3
settle
stop b2
settle
run 6s
expect orders-0 leader=1 epoch=0 partition-epoch=2 isr=1 elr= leo=1 hw=1
begin
say start "Brokers 2 and 3 are stopped, leaving only broker 1." "With Kafka's default of min.insync.replicas=1, a single in-sync replica is enough for acks=all."
focus orders-0 producer
run 20ms
produce orders value=b1 from=producer
produce orders value=b2 from=producer
run until producer acknowledged=3
run until consumer.orders-0 position=3
say committed "Records B and C are committed, acknowledged and read." "Every in-sync replica has them, but the only in-sync replica is broker 1."
focus orders-0@1 orders-0@2
expect orders-0 leo=3 hw=3
run 6s
crash b1
run until orders-0 leader=none max=20s
expect orders-0 epoch=1 partition-epoch=3 isr= elr=1 last-known-elr=1
start b2
run until b2 state=running max=20s
run 1s
say waits "Broker 2 is up, but the partition stays offline." "Broker 1 has crashed, and it has the only copies of records B and C. Broker 2 isn't in sync, so by default Kafka waits for broker 1."
focus orders-0@1 orders-0@2
ask fate "An operator now forces broker 2 to become the leader, and later broker 1 returns. What happens to records B and C?"
answer wrong "They are kept, because they were committed" "orders-0 contains=b1" "They would be kept if the operator had waited for broker 1." replace="elect unclean orders-0" with="run 0s"
answer wrong "The producer sends them again" "producer sent=5.." "The application would have to do that itself. The producer forgets a record once it is acknowledged."
answer right "They are lost for good" "producer lost=2" "The new leader's log is the source of truth, so broker 1 truncates its own log to match."
expect orders-0 leader=none partition-epoch=3
expect b2.orders-0 leo=1
describe orders
elect unclean orders-0
run until orders-0 leader=2
say unclean "Broker 2 becomes leader despite missing two committed records." "An operator who can't wait can force an unclean election with kafka-leader-election. Broker 2's log, without B and C, is now the source of truth."
focus orders-0@1 orders-0@2 b2
show for 10ms
expect orders-0 epoch=2 partition-epoch=4 isr=2 elr= last-known-elr=
run until b2.orders-0 role=leader
expect b2.orders-0 leo=1 hw=1 epochs=0@0,2@1
run 1s
produce orders value=c1 from=producer
run until producer producer-epoch=1
say hint "The producer has to send D again." "Broker 2 is missing records B and C, so it sees a gap in the sequence numbers and rejects D. The producer resets its sequence without telling the application."
focus orders-0 producer
run until producer acknowledged=4
run until consumer.orders-0 position=2
say reused "Record D is at offset 1, where B used to be." "The consumer has read B and C, and now D as well. After a loss like this, a consumer rewinds to the offset where the logs diverged."
focus orders-0@1 b2
expect orders-0@1 value=c1 epoch=2
expect orders-0 leo=2 hw=2
run 1s
start b1
run until b1.orders-0 leo=1 max=20s
reveal
say lost "Broker 1 comes back and truncates records B and C." "Both were committed with acks=all, and broker 1 had the last copies. In effect, they were lost as soon as the unclean election was triggered."
run until orders-0 isr=1,2
run 1s
expect orders-0 leader=2 epoch=2 partition-epoch=5 leo=2 hw=2
expect b1.orders-0 leo=2 hw=2 epochs=0@0,2@1
expect b1.orders-0@1 value=c1 epoch=2
expect producer sent=4 acknowledged=4 failed=0
say end "Four records were acknowledged, but only two are left." "With min.insync.replicas=2, broker 1 would have rejected records B and C while it was the only in-sync replica."
run 20ms
