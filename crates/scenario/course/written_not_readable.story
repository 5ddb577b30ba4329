# The high watermark waits for every in-sync replica, not for a majority.
cluster brokers=3
topic orders assignment=1,2,3
producer producer
produce orders value=old
settle
run 6s
consume orders-0
run until consumer received=1

begin
draw offsets followers roles producer consumer fetches high-watermark isr
challenge "Keep a new record from the consumer, even though two brokers have it." "A broker that is shut down notifies the cluster first. A frozen broker, shown as paused, just stops responding." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="A record only waits while an unresponsive broker is still in the ISR, which lasts a few seconds."
move "pause b1" "Freeze broker 1" limit=1 mistake="Brokers 1 and 2 have to be running to get the record. Broker 3 is the one to hold back."
move "pause b2" "Freeze broker 2" limit=1 mistake="Brokers 1 and 2 have to be running to get the record. Broker 3 is the one to hold back."
move "pause b3" "Freeze broker 3" limit=1
move "stop b3" "Shut down broker 3" limit=1 mistake="A broker that is shut down leaves the ISR immediately, so the leader stops waiting for it."
goal "Brokers 1 and 2 are up and have the new record" "b1.orders-0 contains=new and b2.orders-0 contains=new and b1 state=running and b2 state=running"
goal "It has been in the log for 5 seconds" "orders-0 contains=new and consumer received=1" for=5s
goal never "The consumer has not read it yet" "consumer received=2.."
hint "Consumers get a record once every in-sync replica has it."
hint "A broker that is shut down immediately stops counting as in sync. A frozen broker still counts for about 9 seconds."
hint "Freeze broker 3 and send the record right away. Then let time run."
solution "pause b3; produce orders value=new; run 6s"
trap "stop b3; run 3s; produce orders value=new"
closing "The high watermark waits for every in-sync replica, even if most of them have the record. It advances once the unresponsive broker has been removed from the ISR."
