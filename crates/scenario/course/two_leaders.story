# A leader that has been replaced doesn't know it, but leader epochs make it harmless.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1
produce orders value=old
settle
run 6s

begin
say start "The controller is getting heartbeats from every broker." "Time is paused until you let it run."
focus controller
challenge "Get a write acknowledged by a leader that has been replaced." "Brokers find out who the leader is from the controller. The producer uses acks=1." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="Until another leader is elected, the followers still fetch from broker 1."
move "crash b1" "Crash broker 1" limit=1 mistake="A crashed leader can't acknowledge anything. It has to keep running without learning that it has been replaced."
move "cut b1-b2" "Cut broker 1 off from broker 2" limit=1 mistake="A leader is only replaced when the controller stops hearing from it."
move "cut b1-c1" "Cut broker 1 off from the controller" limit=1
move "cut b2-c1" "Cut broker 2 off from the controller" limit=1 mistake="A leader is only replaced when the controller stops hearing from it."
goal "Brokers 1 and 2 both act as leader for 3 seconds" "b1.orders-0 role=leader and b2.orders-0 role=leader" for=3s
goal "Broker 1 acknowledges a record that broker 2 doesn't have" "producer acknowledged=2.. and b1.orders-0 contains=new and b2.orders-0 role=leader and not b2.orders-0 contains=new"
hint "The controller has to give up on broker 1 without broker 1 finding out."
hint "Don't send until broker 2 has taken over."
solution "cut b1-c1; run 15s; produce orders value=new; run 1s"
trap "produce orders value=new; run 1s; cut b1-c1"
trap "cut b1-b2"
trap "crash b1"
closing "Broker 1 still acts as the leader in epoch 0, but the followers have moved on to epoch 1 and no longer fetch from it. It can't commit anything, so only producers with acks=0 or acks=1 are fooled."
