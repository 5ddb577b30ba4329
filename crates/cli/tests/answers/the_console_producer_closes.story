# ask: explain
# must: Record A is safe
# must-not: You closed
# These are the lines that `echo A | kafka-console-producer.sh` runs.
cluster brokers=3
topic orders assignment=1,2,3
begin
console-producer shell
produce orders A from=shell
run 2s
close shell
run 1s
