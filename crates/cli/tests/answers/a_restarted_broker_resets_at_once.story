# Broker 1 is running again and resets the connection, so B is acknowledged within milliseconds.
# ask: explain
# must: Record B is safe
# must-not: waits? up to (30|60) s
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all
produce orders A from=shop
settle
power-loss b1
run 15s
start b1
run 30s
begin
produce orders B from=shop
run 100ms
expect shop acknowledged=2
