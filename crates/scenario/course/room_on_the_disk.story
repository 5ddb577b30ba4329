# Retention only protects a disk if it has something to delete. It removes whole segments and leaves the newest data.
cluster brokers=2 log.retention.check.interval.ms=1000 log.segment.delete.delay.ms=1000
topic orders assignment=1,2
producer producer linger.ms=0
capacity b1 b2 10MB
produce orders value=order-{n} count=2 size=1MB
settle
run 30s

begin
challenge "Keep the disks from filling up, and keep the newest 3 MB." "Each disk holds 10 MB. In the test, the producer writes twelve records of 1 MB each. A log is stored in files called segments, which are 1 GB by default." shortest=true
move "config topic orders retention.bytes=1000000" "Set retention.bytes to 1 MB" limit=1 mistake="That deletes records you have to keep."
move "config topic orders retention.bytes=3000000" "Set retention.bytes to 3 MB" limit=1
move "config topic orders retention.bytes=10000000" "Set retention.bytes to 10 MB" limit=1 mistake="A log grows beyond retention.bytes before it is trimmed, so the disk fills up first."
move "config topic orders retention.ms=1000" "Set retention.ms to 1 second" limit=1 mistake="That deletes records you have to keep."
move "config topic orders segment.bytes=1048576" "Set segment.bytes to 1 MB" limit=1
goal "All twelve records are acknowledged" "producer acknowledged=14"
goal "The log has at least 3 MB" "orders-0 size=3MB.."
goal never "No disk is ever full" "b1 disk=full or b2 disk=full"
hint "A disk needs room beyond retention.bytes for whatever arrives between two retention checks."
hint "Retention only deletes whole segments. How many does this log have?"
ending "run 100ms; say test 'The producer writes 1 MB per second.' 'In this cluster, retention is checked every second.'; produce orders value=order-{n} first=2 count=12 size=1MB rate=1; run 14s"
solution "config topic orders retention.bytes=3000000; config topic orders segment.bytes=1048576"
trap "config topic orders retention.bytes=3000000"
trap "config topic orders retention.bytes=10000000; config topic orders segment.bytes=1048576"
trap "config topic orders retention.bytes=1000000; config topic orders segment.bytes=1048576"
closing "The retention.bytes setting is the minimum that a partition keeps, not the maximum. The disk also needs room for one more segment, and for whatever arrives before old files are deleted."
