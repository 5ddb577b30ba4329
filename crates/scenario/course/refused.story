# The leader checks the ISR size against min.insync.replicas before the append.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer retries=0
produce orders value=old
settle
run 6s

begin
challenge "Get a healthy leader to reject a write." "The producer uses acks=all and doesn't retry. The topic has min.insync.replicas=2." shortest=true
move "produce orders value=new" "Send a record" limit=3 mistake="The leader only rejects a write if the ISR is already smaller than min.insync.replicas."
move "crash b1" "Crash broker 1" limit=1 mistake="A crashed leader can't reject anything, and another broker takes over."
move "stop b2" "Shut down broker 2" limit=1
move "stop b3" "Shut down broker 3" limit=1
move "config topic orders min.insync.replicas=3" "Set min.insync.replicas=3" limit=1 mistake="Three in-sync replicas satisfy a minimum of 3. A replica has to be missing as well."
goal "The producer gets NOT_ENOUGH_REPLICAS" "producer error=NOT_ENOUGH_REPLICAS"
goal never "Broker 1 stays up" "b1 state=down"
hint "Before it appends, the leader compares the size of the ISR with min.insync.replicas."
hint "Two in-sync replicas are still enough. Shrink the ISR or raise min.insync.replicas, let that take effect, and then send."
solution "stop b2; stop b3; run 5s; produce orders value=new; run 1s"
trap "stop b2; run 5s; produce orders value=new"
closing "The leader rejects the record before it writes anything, so it is safe to retry. An ISR that is too small blocks all writes with acks=all. Writes with acks=0 or acks=1 are still accepted."
