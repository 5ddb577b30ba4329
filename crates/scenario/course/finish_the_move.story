# A reassignment only finishes if its throttle is above the write rate, and the throttle stays until someone removes it.
cluster brokers=2
topic orders assignment=1
producer producer linger.ms=0
produce orders value=order-{n} count=4 size=1MB
settle
reassign orders-0 replicas=2 throttle=500KB/s
produce orders value=order-{n} first=4 count=300 size=1MB rate=1
run 3s

begin
challenge "Finish the reassignment to broker 2, and leave no throttle behind." "The partition is being copied with a throttle of 500 KB per second, while the producer writes 1 MB per second. Other topics need the network too, so the copying must stay throttled."
move "reassign orders-0 replicas=2 throttle=800KB/s" "Throttle at 800 KB/s" limit=1 mistake="That is still less than the producer writes, so the new replica falls further behind."
move "reassign orders-0 replicas=2 throttle=2MB/s" "Throttle at 2 MB/s" limit=1
move "reassign orders-0 replicas=2 throttle=50MB/s" "Throttle at 50 MB/s" limit=1 mistake="That leaves too little bandwidth for the other topics."
move "reassign verify orders-0=2" "Verify the reassignment" mistake="Verifying only removes the throttle once the reassignment is complete."
goal "Only broker 2 has the partition" "orders-0 replicas=2"
goal "No throttle is left" "b1 leader-throttle=none and b2 follower-throttle=none"
goal never "The throttle never exceeds 5 MB per second" "b2 follower-throttle=5.1MB.."
hint "The new replica has to copy the existing records, plus any that arrive in the meantime."
hint "Verifying removes the throttle, but only once the reassignment is complete."
solution "reassign orders-0 replicas=2 throttle=2MB/s; run 10s; reassign verify orders-0=2"
trap "reassign orders-0 replicas=2 throttle=800KB/s; run 10s; reassign verify orders-0=2"
trap "reassign verify orders-0=2; reassign orders-0 replicas=2 throttle=2MB/s"
trap "reassign orders-0 replicas=2 throttle=50MB/s; run 10s; reassign verify orders-0=2"
closing "New writes count towards the throttle, so a reassignment can only catch up using the bandwidth that is left. Once it is complete, kafka-reassign-partitions --verify removes the throttle, which never happens automatically."
