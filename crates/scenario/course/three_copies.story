# Only the leader accepts writes. Followers fetch them from it, even if they were down at the time.
cluster brokers=3
topic orders assignment=2,3,1
producer producer
produce orders value=old
settle
run 6s
stop b3
run until b3 state=down
run 10s
consume orders-0
run until consumer received=1

begin
draw offsets followers roles producer consumer fetches high-watermark isr
challenge "Get a new record onto all three brokers." "Broker 3 is switched off. Make your moves, then press Let it run." shortest=true
move "produce orders value=new" "Send a record to the leader" limit=1
move "request produce b1 orders-0 value=new as=to-one" "Send a copy to broker 1" limit=1 mistake="Copies are never pushed to a follower. It rejects writes and fetches from the leader on its own."
move "request produce b3 orders-0 value=new as=to-three" "Send a copy to broker 3" limit=1 mistake="Copies are never pushed to a follower. It rejects writes and fetches from the leader on its own."
move "start b3" "Start broker 3" limit=1
goal "All three brokers have the new record" "b1.orders-0 contains=new and b2.orders-0 contains=new and b3.orders-0 contains=new and b3 state=running"
goal never "No send is rejected or goes unanswered" "to-one error=NOT_LEADER_OR_FOLLOWER or to-three error=NOT_LEADER_OR_FOLLOWER or to-three error=disconnected"
hint "You only need to send the record once. The brokers do the rest."
hint "As soon as a follower is running, it fetches whatever it missed."
solution "produce orders value=new; start b3; run 5s"
trap "produce orders value=new; request produce b1 orders-0 value=new as=to-one; start b3"
trap "produce orders value=new"
closing "Only the leader accepts writes. The followers fetch them from the leader, and a follower that was down fetches everything it missed."
