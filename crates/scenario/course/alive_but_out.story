# A follower leaves the ISR based on how long it has been behind, and on an idle partition it is never behind.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
say start "The controller is getting heartbeats from every broker." "Time is paused until you let it run."
focus controller
challenge "Push broker 3 out of the ISR while the controller still hears from it." "The controller fences a broker whose heartbeats stop, but that doesn't count here." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="A follower only drops out if it is missing a record that it can't fetch."
move "cut b3-b1" "Cut broker 3 off from broker 1" limit=1
move "cut b3-b2" "Cut broker 3 off from broker 2" limit=1 mistake="Followers never talk to each other. They only fetch from the leader."
move "pause b3" "Freeze broker 3" limit=1 mistake="A frozen broker also stops sending heartbeats, so the controller fences it."
goal "Broker 3 is out of the ISR" "orders-0 isr=1,2 and b3 state=running"
goal never "No broker is ever fenced" "c1 FencedBrokerCount=1.."
hint "Followers fetch only from the leader."
hint "A follower that has every record isn't behind, even if it has stopped fetching."
hint "Cut it off from the leader, send a record, and wait up to 45 seconds."
solution "cut b3-b1; produce orders value=new; run 50s"
trap "cut b3-b1"
trap "pause b3; produce orders value=new"
closing "The leader removes a follower that is missing records and hasn't caught up within replica.lag.time.max.ms (30 seconds). The number of missing records doesn't matter."
