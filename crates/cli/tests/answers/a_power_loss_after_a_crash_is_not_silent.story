# The crash has closed the connections, so no client waits for a timeout.
# ask: explain
# must: Broker 1 lost power, which erased its copy of record w
# must-not: have to wait for a timeout
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders w from=shop
settle
begin
crash b1
run 1s
power-loss b1
produce orders k from=shop
run 3s
