# Delayed messages, a preferred election and two crashes can lose a record with acks=all, three replicas and min.insync.replicas=2.
# Source: Partition.makeLeader, Replica.resetReplicaState; observed on 4.3.1 with the lab's story a_leader_elected_again_in_its_sleep_loses_what_it_acknowledged.
cluster brokers=3
topic orders assignment=2,1,3 min.insync.replicas=2
producer app acks=all
produce orders value=order from=app
settle
stop b2
run until orders-0 leader=1 max=20s
run until b2 state=down max=20s
start b2
settle
begin
expect orders-0 leader=1 epoch=1 isr=1,2,3
say start "Three replicas, acks=all and a minimum ISR of 2." "Losing a record here takes delayed messages, a preferred election and two crashes. Broker 1 leads in epoch 1, but broker 2 is the preferred leader."
focus orders-0 preferred
run 20ms
hold c1>b1:metadata
hold c1>b3:metadata
elect preferred orders-0
run until b2.orders-0 role=leader epoch=2
say elected "A preferred election makes broker 2 the leader, in epoch 2." "The controller's messages to brokers 1 and 3 are delayed. Broker 1 still acts as the leader, and broker 3 still follows it."
focus orders-0 epochs
produce orders value=order from=app
run 20ms
say copied "Broker 3 tells broker 1 that it has record B." "Broker 1 remembers that. With acks=all it also waits for broker 2, which no longer fetches from it, so B isn't acknowledged."
focus orders-0@1 epochs
expect b1.orders-0 role=leader epoch=1 leo=2 hw=1
expect b3.orders-0 epoch=1 leo=2
expect app acknowledged=1
release c1>b3:metadata
run 20ms
say truncated "Broker 3 hears of epoch 2, and truncates B." "It now follows broker 2, which never had B. Nobody tells broker 1, which still believes that broker 3 has the record."
focus orders-0@1 epochs
expect b3.orders-0 epoch=2 leo=1
crash b2
run until orders-0 leader=1 epoch=3 isr=1,3 max=20s
hold b3>b1:fetch
say elected-again "Broker 2 crashes, and broker 1 is elected in epoch 3." "The ISR is now brokers 1 and 3. Broker 1 has heard of neither election, and broker 3's next fetch, which would show that it lacks B, is delayed too."
focus orders-0@1 isr epochs
# Broker 1 gives up on the delayed response and asks again, so the next one brings both elections.
run 3s
release c1>b1:metadata
run until b1.orders-0 epoch=3
run 5ms
say acknowledged "Broker 1 acknowledges B, although no other broker has it." "It learned of both elections at once, so it never stepped down and never forgot broker 3's old position. By that position, the whole ISR has B."
focus orders-0@1 high-watermark producer epochs
expect b1.orders-0 role=leader epoch=3 leo=2 hw=2
expect b3.orders-0 leo=1
expect app acknowledged=2 failed=0
crash b1
release all
run until orders-0 leader=3 max=20s
run 1s
say lost "Broker 1 crashes, and broker 3 is elected without B." "The election is clean, because broker 3 is in the ISR. The acknowledged record is lost."
focus orders-0@1 epochs
expect b3.orders-0 leo=1 hw=1
start b1
start b2
settle
say end "Record B is gone, but acks=all is still the right choice." "This loss needed delayed messages, a preferred election and two crashes, in that order. With acks=1, one crashed or isolated leader is enough."
focus orders-0
expect b1.orders-0 leo=1
expect orders-0 isr=1,2,3
run 20ms
