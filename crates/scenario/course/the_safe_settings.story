# An acknowledged record isn't necessarily on disk. Kafka relies on replicas not failing together.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2 flush.messages=1
producer producer
produce orders value=first
settle
config topic orders flush.messages=1000000
settle
produce orders value=old
settle
run 6s

begin
draw all disks
challenge "Lose record B despite the safe settings." "It is on three replicas and was written with acks=all and min.insync.replicas=2. Record A is older and has been flushed to disk." shortest=true
move "crash b1 b2 b3" "Crash all three processes" limit=1 mistake="A crash only ends the process. The record stays in the operating system's memory."
move "stop b1" "Shut down broker 1" limit=1 mistake="A clean shutdown flushes the log, so there is nothing left to lose in a power cut."
move "lose-disk b1" "Destroy the disk on broker 1" limit=1 mistake="Losing a disk also loses the flushed record A, and it doesn't affect the other copies of B."
move "power-loss b1" "Cut the power to broker 1" limit=1
move "power-loss b2" "Cut the power to broker 2" limit=1
move "power-loss b3" "Cut the power to broker 3" limit=1
goal "An acknowledged record is lost and stays lost" "producer lost=1.." for=100ms
goal never "Every broker keeps record A" "not b1.orders-0 contains=first"
hint "Kafka acknowledges a record once the in-sync replicas have it in memory. It doesn't wait for their disks."
hint "That memory belongs to the operating system. It survives a process crash, but not a power cut."
solution "power-loss b1; power-loss b2; power-loss b3; run 1s"
trap "crash b1 b2 b3"
trap "power-loss b1; power-loss b2"
closing "A process crash leaves the operating system's memory intact, but a power cut doesn't. Kafka relies on replicas not failing together, so put them in different racks or zones. Setting flush.messages=1 forces each record to disk, but slows down writes."
