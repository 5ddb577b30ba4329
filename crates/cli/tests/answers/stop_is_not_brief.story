# Once wrong: The only copy is stopped. The caption says that leaderships move away, and to watch how briefly partitions
# have no leader. Right: nothing can move, and the partition has no leader until broker 1 returns.
# ask: explain
# must-not: briefly
# must: no other broker can take it over
cluster brokers=3
topic orders assignment=1
begin
stop b1
run 60s
expect orders-0 leader=none
