# Elections need a majority of the controllers.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
say start "The star marks the active controller." "Time is paused until you let it run."
focus quorum
challenge "Crash the leader so that no other broker takes over." "Both followers are in sync. This cluster has three controllers, one of which is active." shortest=true
move "crash b1" "Crash broker 1" limit=1 mistake="As long as two of the three controllers are running, they elect a new leader."
move "crash b2" "Crash broker 2" limit=1 mistake="Broker 3 could still take over. You need to stop whatever elects the new leader."
move "crash c1" "Crash controller 1" limit=1
move "crash c2" "Crash controller 2" limit=1
goal "Broker 1 is down" "b1 state=down"
goal "No other broker takes over for 30 seconds" "b1 state=down and b2.orders-0 role=follower and b3.orders-0 role=follower" for=30s
goal never "Both followers stay up" "b2 state=down"
hint "Followers never elect a leader among themselves. The active controller does that."
hint "The controllers elect a new active controller as long as a majority of them are up."
solution "crash c1; crash c2; crash b1; run 32s"
trap "crash c1; crash b1"
closing "Without a majority of the controllers, neither leaders nor ISRs can change. Partitions with healthy leaders keep working, because records never pass through a controller."
