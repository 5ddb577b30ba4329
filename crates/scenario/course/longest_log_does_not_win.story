# The controller elects the first live, in-sync replica in the assignment. It doesn't compare log lengths, and longer logs are truncated.
# Source: PartitionChangeBuilder.electLeader; AbstractFetcherThread.truncateOnFetchResponse.
cluster brokers=3
topic orders assignment=1,2,3
produce orders value=a{n} count=2 acks=1
settle
run 6s                                  # the high watermark 2 is written down
expect orders-0 leader=1 epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "All three logs have the same two committed records." "Broker 1 is the leader. Soon each of the three logs will have a different length."
focus orders-0
run 20ms
hold b1>b2:fetch                        # broker 2 gets nothing new
run 600ms
produce orders value=x{n} first=2 count=3 acks=1
run until b3.orders-0 leo=5
hold b1>b3:fetch                        # from now on broker 3 gets nothing new either
run 600ms
produce orders value=y{n} first=5 count=5 acks=1
run until b1.orders-0 leo=10
run 100ms
say lengths "The logs now end at offsets 10, 2 and 5." "Fetch responses are held, but both followers stay in the ISR because 30 s of lag is allowed. Only the two records that all three brokers have are committed."
focus orders-0@1
expect b1.orders-0 leo=10 hw=2
expect b2.orders-0 leo=2 hw=2
expect b3.orders-0 leo=5 hw=2
expect orders-0 isr=1,2,3 hw=2
crash b1
release all
say crash "Broker 1 crashes, and one of the other two will take over." "Broker 2 has two records and broker 3 has five, and both are in the ISR. The controller will choose between them when broker 1's session expires."
focus orders-0@1 b1
ask next "Which broker becomes the leader?"
answer wrong "Broker 3, which has more records" "orders-0 leader=3" "It would be elected if it came before broker 2 in the assignment. The controller doesn't compare logs." replace="assignment=1,2,3" with="assignment=1,3,2"
answer right "Broker 2, which is next in the assignment" "orders-0 leader=2" "Every member of the ISR has all the committed records, so the first live one will do."
answer wrong "Neither, because both are missing records" "orders-0 leader=none" "That would be true if both had dropped out of the ISR before the crash." replace="crash b1" with="run 50s; crash b1"
run until orders-0 leader=2 max=20s
reveal
say elected "Broker 2 is elected, even though it has the shortest log." "The election picks the first live ISR member in the assignment. Broker 2 has both committed records, but the eight uncommitted ones are lost."
focus orders-0@1 b2
show until b2.orders-0 role=leader
expect orders-0 leader=2 epoch=1 partition-epoch=1 isr=2,3
run until b3.orders-0 leo=2
say shorter "Broker 3 truncates the extra records it had." "The new leader's log ends at offset 2, so broker 3 fetches from there. Records C, D and E are discarded, even though two brokers had them."
focus orders-0@1 b3
expect b3.orders-0 leo=2 hw=2 epoch=1
run until orders-0 hw=2
produce orders value=z2 acks=all
run until orders-0 hw=3
run 1s
start b1
run until b1.orders-0 leo=2 max=20s
say longest "Broker 1 truncates its log to two records." "Its log was the longest, and it loses eight uncommitted records that were written with acks=1. Next, broker 1 copies K, a new record that reuses offset 2."
focus orders-0@2 b1
settle
expect b1.orders-0 leo=3 hw=3 epochs=0@0,1@2
expect b2.orders-0 leo=3 hw=3 epochs=0@0,1@2
expect b3.orders-0 leo=3 hw=3 epochs=0@0,1@2
expect orders-0 leader=2 epoch=1 partition-epoch=2 isr=1,2,3
expect orders-0@2 value=z2 epoch=1
run 20ms
