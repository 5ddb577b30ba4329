# A leader that was replaced does not know it, and epochs make it harmless.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
challenge "Have two brokers act as the leader at once." "A broker learns who leads from the controller." shortest=true
move "crash b1" "Crash broker 1" limit=1
move "cut b1-b2" "Cut broker 1 off from broker 2" limit=1
move "cut b1-c1" "Cut broker 1 off from the controller" limit=1
move "cut b2-c1" "Cut broker 2 off from the controller" limit=1
goal "Brokers 1 and 2 both act as leader for 3 seconds" "b1.orders-0 role=leader and b2.orders-0 role=leader" for=3s
hint "The controller has to give up on broker 1, and broker 1 must not hear of it."
solution "cut b1-c1; run 15s"
trap "cut b1-b2"
trap "crash b1"
closing "Broker 1 still leads in epoch 0, but the followers have moved on to epoch 1 and no longer fetch from it. It can commit nothing, so only producers with acks=0 or acks=1 are fooled."
