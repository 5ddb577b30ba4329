# The leader crashes, another broker takes over, and the old leader comes back.
cluster brokers=3
topic orders assignment=1,2,3
produce orders value=order count=2
consume orders-0
settle
run 6s

begin
say start "Broker 1 leads, and all three have A and B." "A separate process, the controller, decides who leads. Every broker sends it a sign of life, called a heartbeat, every two seconds."
focus controller
run 20ms
crash b1
produce orders value=order
run 20ms
say crash "Broker 1 has crashed, and the producer wants to send C." "Brokers 2 and 3 have every committed record, but only a leader takes new ones."
focus b1 controller
ask gap "How long is it until another broker leads?"
answer wrong "Less than a second" "orders-0 leader=2 and time at=0s..1s" "It would be that quick if broker 1 had been shut down in an orderly way. It then hands over first." replace="crash b1" with="stop b1"
answer right "Between 7 and 11 seconds" "orders-0 leader=2 and time at=7s..11s" "The controller cannot tell a crash from a delay. It gives up on a broker 9 seconds after its last heartbeat."
answer wrong "Until somebody repairs broker 1" "not orders-0 leader=2" "That would be so if broker 1 had the only copy." replace="assignment=1,2,3" with="assignment=1"
run until orders-0 leader=2
reveal
say elected "The controller makes broker 2 the leader." "It has heard nothing from broker 1 for 9 seconds. The partition's brokers are listed as 1, 2, 3, and it takes the first one that is still in sync."
focus b2 controller
show until b2.orders-0 role=leader
run until consumer received=3
run until producer acknowledged=3
say found "C is written at broker 2, and read from there." "Producer and consumer found the new leader by themselves. Their applications only had to wait."
focus orders-0@2 producer consumer
ask return "Broker 1 is started again. What does it do?"
answer wrong "It leads again" "orders-0 leader=1" "That takes another election, which an operator can ask for. The controller also holds one by itself within five minutes." replace="start b1" with="start b1; run 5s; elect preferred orders-0; run 1s"
answer wrong "It stays out, because it has missed C" "b1.orders-0 leo=2" "It would stay behind only if it could not reach the leader." replace="start b1" with="cut b1-b2; start b1"
answer right "It follows broker 2, and fetches C" "b1.orders-0 role=follower leo=3" "A broker that comes back is a follower. Once it has caught up, it is in sync again."
run 1s
start b1
run until orders-0 isr=1,2,3
reveal
say back "Broker 1 follows, and is in sync again." "It has fetched C from broker 2. No record was lost, because each one had copies."
focus b1 isr
show until b2.orders-0 isr=1,2,3
run 100ms
