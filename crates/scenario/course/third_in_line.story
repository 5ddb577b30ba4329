# The next leader is the first in-sync replica in assignment order.
cluster brokers=3
topic orders assignment=1,2,3
producer producer
produce orders value=old
settle
run 6s

begin
challenge "Make broker 3 the leader, with a follower in sync." "The partition's brokers are listed as 1, 2, 3. After each move, let it run to see what happens." shortest=true
move "stop b1" "Shut down broker 1"
move "stop b2" "Shut down broker 2"
move "stop b3" "Shut down broker 3" mistake="Restarting a broker doesn't move it up the list. The brokers ahead of it have to be down."
move "start b1" "Start broker 1" mistake="Once a broker is back in sync, it is ahead of broker 3 again in the next election."
move "start b2" "Start broker 2" mistake="Once a broker is back in sync, it is ahead of broker 3 again in the next election."
move "start b3" "Start broker 3" mistake="Restarting a broker doesn't move it up the list. The brokers ahead of it have to be down."
goal "Broker 3 is the leader" "orders-0 leader=3"
goal "At least two replicas end up in sync" "orders-0 isr-size=2.."
goal never "There is always a leader" "orders-0 leader=none"
hint "When the leader goes down, the first in-sync broker in the list takes over."
hint "Broker 3 gets its turn only when brokers 1 and 2 are both down."
hint "A broker comes back as a follower. Shut down brokers 1 and 2, then start one of them again."
solution "stop b1; run 5s; stop b2; run 5s; start b1; run 10s"
trap "stop b1; run 5s; start b1"
closing "The controller picks the first in-sync replica in the list, which is called the assignment. A broker doesn't regain leadership just by coming back."
