# A throttle applies to everything a new replica copies, including new records. If producers write faster than that, the reassignment never finishes.
# Source: ReplicaManager.shouldLeaderThrottle; ReplicaFetcherThread.shouldFollowerThrottle; ReassignPartitionsCommand; KIP-73.
cluster brokers=2
topic orders assignment=1
producer producer linger.ms=0
produce orders value=c{n} count=2 size=1MB from=producer
settle
bandwidth b2 4MB/s only=network
begin
say start "Broker 1 has two records, and broker 2 has no replica yet." "The partition is about to move to broker 2, whose network can carry 4 MB per second. The producer will write about 1 MB per second."
focus orders-0 b2 producer
ask when "The reassignment will be throttled to 500 KB per second. When will it finish?"
answer wrong "After 4 seconds (2 MB at 500 KB/s)" "orders-0 reassigning=false" "It would finish then if nothing were written in the meantime." replace="count=40 size=1MB" with="count=1 size=1B"
answer wrong "Kafka gives up and cancels it" "orders-0 replicas=1" "A reassignment has no timeout. Only an operator can cancel it."
answer right "Not while the producer keeps writing" "orders-0 reassigning=true and b2.orders-0 backlog=5MB.." "New records arrive faster than the throttle lets broker 2 copy them."
run 20ms
reassign orders-0 replicas=2 throttle=500KB/s
produce orders value=c{n} first=2 count=40 size=1MB rate=1 from=producer
say moving "The reassignment starts, throttled to 500 KB per second." "Broker 2 will take over once it has caught up. Watch the gap between the two logs."
focus orders-0 b2
show until b2.orders-0 leo=1
expect orders-0 reassigning=true adding=2
expect b2 follower-throttle=500KB
run 3500ms
say behind "Broker 2 has copied B, but it is falling further behind." "Meanwhile, the leader received three more records, so broker 2 is now four behind. The throttle, which also applies to new records, forces broker 2 to pause."
focus orders-0 b2
expect b2.orders-0 leo=2 backlog=4MB..4.1MB
run 4s
reveal
reassign verify orders-0=2 preserve-throttles=true
say never "At this rate, the reassignment will never finish." "Nothing has failed, but broker 2 has copied only four records and is now six behind. The throttle must be higher than the write rate."
focus orders-0@3 b2
expect printed-line "Reassignment of partition orders-0 is still in progress."
expect b2.orders-0 leo=4 backlog=6MB..6.1MB
run 20ms
reassign orders-0 replicas=2 throttle=3MB/s
say raised "The throttle is raised to 3 MB per second." "Broker 2 is now only four records behind. A throttle limits the average rate, so bursts can still fill the network. To change the limit, resubmit the reassignment."
focus orders-0 b2
show for 1750ms
expect b2 follower-throttle=3MB
run until orders-0 leader=2 max=15s
rate producer 0
say done "Broker 2 has caught up and is now the leader." "The reassignment is complete, but the throttle is still in place. It would also slow down the next replica that needs to catch up."
focus orders-0 b2
show until b2.orders-0 role=leader
expect orders-0 replicas=2 reassigning=false
expect b2 follower-throttle=3MB
run 1s
reassign verify orders-0=2
say cleared "The throttle has been removed from both brokers." "Running kafka-reassign-partitions --verify on a finished reassignment removes its throttle. Kafka never does that automatically."
focus orders-0 b2
show for 10ms
expect b1 leader-throttle=none
expect b2 follower-throttle=none
run 20ms
