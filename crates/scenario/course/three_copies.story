# Only the leader takes a write, and followers fetch it.
cluster brokers=3
topic orders assignment=2,3,1 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
consume orders-0
run until consumer received=1

begin
challenge "Get a new record onto all three brokers." "A test client, called admin, sends it once to the broker that you choose. Make a move, then let time run." shortest=true
move "request produce b1 orders-0 value=new" "Send to broker 1"
move "request produce b2 orders-0 value=new" "Send to broker 2"
move "request produce b3 orders-0 value=new" "Send to broker 3"
goal "All three brokers have the new record" "b1.orders-0 contains=new and b2.orders-0 contains=new and b3.orders-0 contains=new"
goal "The consumer reads it" "consumer received=2.."
hint "You need to send it only once. The brokers do the rest."
hint "Only the leader takes new records. Look for the star."
solution "request produce b2 orders-0 value=new; run 1s"
trap "request produce b1 orders-0 value=new; request produce b3 orders-0 value=new"
closing "Only the leader takes a write, and the followers fetch it from there. A follower refuses it with NOT_LEADER_OR_FOLLOWER, and a real producer then asks who leads."
