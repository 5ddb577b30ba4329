# The leader crashes, another broker takes over, and the old leader comes back.
cluster brokers=3
topic orders assignment=1,2,3
produce orders value=order count=2
consume orders-0
settle
run 6s

begin
say start "Broker 1 is the leader, and all three have A and B." "A separate process, the controller, chooses the leader. Every two seconds, each broker shows that it is alive by sending the controller a heartbeat."
focus controller
run 20ms
crash b1
produce orders value=order
run 20ms
say crash "Broker 1 has crashed, and the producer wants to send C." "Brokers 2 and 3 have every committed record, but only a leader can accept new ones."
focus b1 controller
ask gap "How long will it take for another broker to become the leader?"
answer wrong "Less than a second" "orders-0 leader=2 and time at=0s..1s" "It would be that quick if broker 1 had been shut down cleanly, because it would have handed over leadership first." replace="crash b1" with="stop b1"
answer right "Between 7 and 11 seconds" "orders-0 leader=2 and time at=7s..11s" "The controller can't tell a crash from a delay. It gives up on a broker 9 seconds after the last heartbeat."
answer wrong "Until someone repairs broker 1" "not orders-0 leader=2" "That would be true if broker 1 had the only replica." replace="assignment=1,2,3" with="assignment=1"
run until orders-0 leader=2
reveal
say elected "The controller makes broker 2 the leader." "The controller hasn't heard from broker 1 for 9 seconds, so it picks the first broker in the partition's list (1, 2, 3) that is still in sync."
focus b2 controller
show until b2.orders-0 role=leader
run until consumer received=3
run until producer acknowledged=3
say found "Record C is written to broker 2 and read from there." "The producer and the consumer found the new leader automatically. Their applications only had to wait."
focus orders-0@2 producer consumer
ask return "Broker 1 is restarted. What does it do?"
answer wrong "It becomes the leader again" "orders-0 leader=1" "That takes another election, which an operator can trigger. The controller also runs one automatically within five minutes." replace="start b1" with="start b1; run 5s; elect preferred orders-0; run 1s"
answer wrong "It stays behind, because it missed C" "b1.orders-0 leo=2" "It would stay behind only if it couldn't reach the leader." replace="start b1" with="cut b1-b2; start b1"
answer right "It follows broker 2 and fetches C" "b1.orders-0 role=follower leo=3" "A broker comes back as a follower. Once it has caught up, it is in sync again."
run 1s
start b1
run until orders-0 isr=1,2,3
reveal
say back "Broker 1 is now a follower, and it is back in sync." "It has fetched C from broker 2. No records were lost, because each one was on several brokers."
focus b1 isr
show until b2.orders-0 isr=1,2,3
run 100ms
