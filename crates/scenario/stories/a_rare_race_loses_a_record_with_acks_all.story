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
say elected "A manual preferred election makes broker 2 the leader, in epoch 2." "The controller's metadata for brokers 1 and 3 is delayed. Broker 1 still acts as the leader, and broker 3 still follows it."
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
say acknowledged "Broker 1 acknowledges B, although no other broker has it." "It learned of both elections at once, so it never stepped down and never forgot broker 3's last fetch offset. By that offset, the whole ISR has B."
focus orders-0@1 high-watermark producer epochs
expect b1.orders-0 role=leader epoch=3 leo=2 hw=2
expect b3.orders-0 leo=1
expect app acknowledged=2 failed=0
crash b1
release all
run until orders-0 leader=3 max=20s
run 1s
say lost "Broker 1 crashes, and broker 3 is elected without B." "The election is clean, because broker 3 is in the ISR. The acknowledged record is lost, as it can be on a real Kafka 4.3.1."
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
---
   0.000000    -- Three replicas, acks=all and a minimum ISR of 2.
   0.020000  > hold c1>b1:metadata
   0.020000  c1>b1:metadata is held
   0.020000  > hold c1>b3:metadata
   0.020000  c1>b3:metadata is held
   0.020000  > elect preferred orders-0
   0.020461  c1 orders-0: leader b1 → b2 in epoch 2, partition epoch 3
   0.020830  admin has the answer to ElectLeaders
   0.020841  b2 is leader of orders-0 in epoch 2: leo 1, hw 1
   0.020841    -- A manual preferred election makes broker 2 the leader, in epoch 2.
   0.020841  > produce orders value=order from=app
   0.025841  app sends 1 record of orders-0 to b1
   0.026215  b1 appends 1 of orders-0: leo 2, hw 1, epoch 1
   0.026418  b3 copies 1 of orders-0: leo 2, hw 1, epoch 1
   0.026671  b1 hears that b3 is at 2 of orders-0 (knew 1)
   0.040841    -- Broker 3 tells broker 1 that it has record B.
   0.040841  > release c1>b3:metadata
   0.040841  c1>b3:metadata is whole
   0.040841  b3 is follower of orders-0 in epoch 2: leo 2, hw 1
   0.041491  b3 truncates orders-0: leo 2 → 1
   0.041852  b2 hears that b3 is at 1 of orders-0 (knew -1)
   0.060841    -- Broker 3 hears of epoch 2, and truncates B.
   0.060841  > crash b2
   0.060841  b2 crashes
   9.320874  c1 orders-0: isr 1,2,3 → 1,3
   9.320874  c1 orders-0: leader b2 → b1 in epoch 3, partition epoch 4
   9.320874  c1 fences b2
   9.320874  > hold b3>b1:fetch
   9.320874  b3>b1:fetch is held
   9.320874    -- Broker 2 crashes, and broker 1 is elected in epoch 3.
   9.321207  b3 is follower of orders-0 in epoch 3: leo 1, hw 1
  12.320874  > release c1>b1:metadata
  12.320874  c1>b1:metadata is whole
  12.320874  b1 is leader of orders-0 in epoch 3: leo 2, hw 2
  12.320874  b1 (leader) orders-0: hw 1 → 2
  12.320874  b1 answers the produce of app to orders-0: NONE
  12.321173  app is told: 1 record acknowledged, from 1 of orders-0
  12.325874    -- Broker 1 acknowledges B, although no other broker has it.
  12.325874  > crash b1
  12.325874  b1 crashes
  12.325874  > release all
  12.325874  b3>b1:fetch is whole
  20.580874  c1 orders-0: isr 1,3 → 3
  20.580874  c1 orders-0: elr none → 1
  20.580874  c1 orders-0: leader b1 → b3 in epoch 4, partition epoch 5
  20.580874  c1 fences b1
  20.581207  b3 is leader of orders-0 in epoch 4: leo 1, hw 1
  21.580874    -- Broker 1 crashes, and broker 3 is elected without B.
  21.580874  > start b1
  21.580874  b1 starts
  21.580874  > start b2
  21.580874  b2 starts
  21.581327  c1 orders-0: elr 1 → none
  21.581327  c1 registers b1, broker epoch 26
  21.581349  c1 registers b2, broker epoch 28
  21.581689  b1 is follower of orders-0 in epoch 4: leo 2, hw 1
  21.581689  b1 (follower) orders-0: hw 0 → 1
  21.581729  b2 is follower of orders-0 in epoch 4: leo 1, hw 1
  21.581729  b2 (follower) orders-0: hw 0 → 1
  21.582113  b3 hears that b2 is at 1 of orders-0 (knew -1)
  21.582193  b1 truncates orders-0: leo 2 → 1
  21.582494  b3 hears that b1 is at 1 of orders-0 (knew -1)
  21.593772  c1 unfences b1
  21.593914  c1 unfences b2
  22.082786  b3 asks for isr 3 → 2,3 of orders-0
  22.083202  c1 orders-0: isr 3 → 2,3
  22.583502  b3 asks for isr 2,3 → 1,2,3 of orders-0
  22.583918  c1 orders-0: isr 2,3 → 1,2,3
  22.584298    -- Record B is gone, but acks=all is still the right choice.
