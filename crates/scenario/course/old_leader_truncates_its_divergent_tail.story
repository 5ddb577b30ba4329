# A returning leader uses leader epochs to find where its log diverges from the new leader's, and truncates it there before fetching more records.
# Source: ReplicaManager.readFromLog (diverging epoch); AbstractFetcherThread.truncateOnFetchResponse; KIP-101, KIP-595. The numbers of recording a_divergent_tail_is_cut_fetch_by_fetch.
cluster brokers=3
topic orders assignment=1,2,3
produce orders value=a{n} count=2 acks=1
settle
run 6s                                  # the high watermark 2 is written down
hold b1>b2:fetch                        # what broker 1 appends now stays with it
hold b1>b3:fetch
run 600ms
produce orders value=x{n} first=2 count=3 acks=1
run 1s
expect b1.orders-0 leo=5 hw=2
expect b2.orders-0 leo=2
expect b3.orders-0 leo=2
crash b1
release all
run until b2.orders-0 role=leader max=20s
run 1s
produce orders value=b{n} first=2 count=4 acks=all
settle
expect orders-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 leo=6 hw=6
begin
say start "The logs have diverged at offset 2." "Broker 1 is down, and its records C to E were never replicated. Broker 2, the leader in epoch 1, has committed F to I in their place."
focus orders-0@2 b1 b2
ask merge "Broker 1 is about to restart. What happens to records C to E?"
answer wrong "They are kept, along with F to I" "b1.orders-0 contains=x2 and b1.orders-0 contains=b2" "Broker 2 would have had to fetch them before it was elected. Kafka never merges two logs."
answer right "Broker 1 truncates them and copies F to I" "b1.orders-0 log=a0,a1,b2,b3,b4,b5" "A follower truncates its log at the point where it diverges from the leader's."
answer wrong "They replace F to I, because they came first" "b2.orders-0 contains=x2 and not b2.orders-0 contains=b2" "Broker 1 would have to become the leader again with its old log, which only an unclean election allows."
expect b1.orders-0 leo=5 epochs=0@0
expect b2.orders-0 leo=6 hw=6 epochs=0@0,1@2
run 20ms
hold b1>b2:fetch                        # each of its fetches waits until we let it through
start b1
run until b1.orders-0 role=follower epoch=1
say return "Broker 1 restarts as a follower." "Its high watermark is 2, and it still has C to E, which the leader doesn't have. We'll hold broker 1's fetches and release them one at a time."
focus b1 followers high-watermark
show for 15ms
expect b1.orders-0 leo=5 hw=2 epoch=1
run 20ms
say asking "Broker 1 fetches from offset 5." "Its log ends in epoch 0, but the leader is in epoch 1. Each fetch includes the epoch of the follower's last record, so the leader can compare the logs."
focus b1 b2 epochs
step b1>b2
run until b1.orders-0 leo=2
say compared "Broker 1 truncates to offset 2, discarding C to E." "In the leader's log, epoch 0 ends and epoch 1 starts at offset 2. The first response only says where the logs diverge, so it contains no records."
focus orders-0@2
expect b1.orders-0 leo=2 hw=2 epochs=0@0
run 20ms
step b1>b2
run until b1.orders-0 leo=6
say copied "Broker 1 now has F to I, just like the leader." "Once the logs matched up to offset 2, broker 1 received the epoch 1 records. The leader still sees it at offset 2, because the fetch for offset 6 is being held."
focus orders-0@2 orders-0@3 orders-0@4 orders-0@5
expect b1.orders-0 leo=6 hw=6 epochs=0@0,1@2
expect b1.orders-0@2 value=b2 epoch=1
expect orders-0 isr=2,3
run 20ms
step b1>b2
run until orders-0 isr=1,2,3
reveal
say joined "Broker 1 has caught up and is back in the ISR." "It fetched from offset 6, the high watermark, so the leader asked the controller to add it to the ISR. The leader epoch is still 1."
show for 10ms
expect orders-0 leader=2 epoch=1 partition-epoch=2
release all
settle
expect b1.orders-0 leo=6 hw=6
run 20ms
