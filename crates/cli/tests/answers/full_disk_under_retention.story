# Once wrong: The disk fills although retention.bytes is smaller than the disk. Once the broker has halted, no answer
# mentions retention. Right: the limit counts for each partition, and neither has reached it.
# ask: why b1
# must: retention
# must: applies per partition
cluster brokers=1
topic events assignment=1/1 retention.bytes=4000000 segment.bytes=1048576
capacity b1 5.5MB
begin
produce events a{n} partition=0 count=3 size=1MB
produce events b{n} partition=1 count=3 size=1MB
run 15s
expect b1 disk=full
