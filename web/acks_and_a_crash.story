# The README's animation: free play's second cluster. tools/README.md has the command that draws it.
cluster brokers=3
topic orders assignment=1,2,3/2,3,1/3,1,2 min.insync.replicas=2
producer producer max.in.flight.requests.per.connection=1
producer producer-acks-1 acks=1
producer producer-acks-0 acks=0
produce orders value=order partition=0 from=producer-acks-0
produce orders value=order partition=1 from=producer-acks-1
produce orders value=order partition=2
consume orders-0
consume orders-1
consume orders-2
settle
run 6s
slow producer by=100ms
slow producer-acks-1 by=80ms
slow producer-acks-0 by=100ms
slow consumer by=80ms
slow b1-b2 by=170ms
slow b1-b3 by=190ms
slow b2-b3 by=180ms
run 1030ms
produce orders key=a{n} value=order rate=15 endless=true from=producer
run 3s
begin
say free-play "With acks=all, the producer waits for every in-sync replica." "Records are only acknowledged once they have crossed the high watermark."
run 4s
rate producer 0
produce orders key=b{n} value=order rate=15 endless=true acks=1 from=producer-acks-1
say early "With acks=1, the leader acknowledges immediately." "Amber records are acknowledged, but not committed. This network is slowed down; a real window is much shorter."
run 4500ms
crash b1
say crashed "Broker 1 crashes." "Every partition stalls until the broker’s session expires and the controller removes it from the ISR."
run until orders-0 leader=2
run 500ms
say lost "Broker 2 takes over, and acknowledged records are lost." "Only broker 1 had them."
run 3s
expect not producer-acks-1 lost=0
