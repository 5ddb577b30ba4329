# A write with acks=all waits for the ISR, however small it is.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=1
producer producer
produce orders value=old
settle
run 6s

begin
challenge "Lose an acknowledged record with acks=all and one power cut." "The topic has min.insync.replicas=1, which is Kafka's default. In a power cut, a broker loses whatever it only has in memory." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="Followers in the ISR copy every record. Take them out of the ISR first."
move "stop b1" "Shut down broker 1" limit=1 mistake="A clean shutdown flushes the log, so there is nothing left to lose in a power cut."
move "stop b2" "Shut down broker 2" limit=1
move "stop b3" "Shut down broker 3" limit=1
move "power-loss b1" "Cut the power to broker 1" limit=1
goal "A new record is acknowledged" "producer acknowledged=2.."
goal "No broker has it any more" "producer lost=1.."
hint "The “all” in acks=all means all the replicas that are in sync at that moment."
hint "Shut down both followers before you send. Cut the power once the producer has its acknowledgement."
solution "stop b2; stop b3; run 5s; produce orders value=new; run 1s; power-loss b1; run 1s"
trap "produce orders value=new; run 1s; power-loss b1"
closing "With only one in-sync replica, acks=all is no safer than acks=1. With min.insync.replicas=2, the leader would have rejected the record instead of acknowledging it."
