# A broker whose disk is full halts with its records intact. The other replicas hold the same data, so their disks fill up next.
# Source: LogDirFailureChannel; LogManager.handleLogDirFailure; UnifiedLog.deleteRetentionSizeBreachedSegments.
cluster brokers=3 log.retention.check.interval.ms=10000 log.segment.delete.delay.ms=5000
topic orders assignment=1,2,3 segment.bytes=1048576
producer producer linger.ms=0
capacity b1 b2 b3 5.5MB
produce orders value=o{n} count=5 size=1MB from=producer
settle
run 6s
begin
say start "Each disk holds 5.5 MB, of which 5 MB is used." "Each record is 1 MB. By default, Kafka keeps records for a week, no matter how full the disk is."
focus orders-0
expect b1 disk-used=5MB..5.001MB
run 20ms
produce orders value=o5 size=1MB from=producer
run until b1 disk=full
say halted "Record F doesn't fit, so broker 1 halts." "A broker halts when a write to its only disk fails. The five records are intact, and broker 1 stays listed as the leader until its session expires."
focus orders-0 b1 producer
show for 10ms
expect b1 state=down
expect b1.orders-0 leo=5
run until b2.orders-0 role=leader
say elected "Broker 2 takes over, as it would after any crash." "The producer is still retrying F. But broker 2 holds the same records, on a disk of the same size."
focus orders-0 b2 producer
expect producer acknowledged=5 failed=0
ask next "Brokers 2 and 3 are still running. What happens to record F?"
answer wrong "The next leader writes it" "producer acknowledged=6" "It would write F if its disk were larger." replace="capacity b1 b2 b3" with="capacity b1"
answer right "It halts the next leader too" "b2 disk=full" "The other replicas hold the same records, so their disks are just as full."
answer wrong "Old records are deleted to make room" "b2.orders-0 log-start=1.." "Retention is based on the age and size of a log. It never looks at free disk space."
run until b2 disk=full
reveal
say second "Broker 2 halts on the same record." "Replication doesn't help here, because all the replicas fill their disks at the same rate."
focus orders-0 b2
show for 10ms
run until b3 disk=full
run until orders-0 leader=none
say offline "Broker 3 has halted too, and the partition is offline." "Restarting the brokers wouldn't help, because a broker can't start with a full disk. They need larger disks first."
focus orders-0 b3
expect b3.orders-0 leo=5
run 1s
capacity b1 b2 b3 8MB
start b1 b2 b3
run until producer acknowledged=6
settle
say back "The brokers restart with larger disks, and F is written." "No records were lost. But the log keeps growing, so these disks will eventually fill up too."
focus orders-0@5 producer
expect orders-0 isr=1,2,3 log=o0,o1,o2,o3,o4,o5
expect producer lost=0 failed=0
run 20ms
config topic orders retention.bytes=3000000
run until b1.orders-0 log-start=3
run until b2.orders-0 log-start=3
run until b3.orders-0 log-start=3
run until b1 disk-used=0..3.001MB
run until b2 disk-used=0..3.001MB
run until b3 disk-used=0..3.001MB
say retention "The oldest records are deleted, leaving only 3 MB in use." "Setting retention.bytes limits the size of a log. Kafka deletes whole files and by default checks every five minutes, so leave room for what arrives in between."
focus orders-0
expect orders-0 log=o3,o4,o5
run 20ms
