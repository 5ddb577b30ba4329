# Changing min.insync.replicas clears the topic's ELR, and o-1 needs it to elect broker 3.
# ask: why shop
# must: To fix this
# must-not: lowering min.insync.replicas
cluster brokers=4
topic o assignment=1,2/3,2 min.insync.replicas=2
producer shop
produce o a partition=0 from=shop
produce o a partition=1 from=shop
settle
begin
stop b2
run 5s
stop b3
run 5s
produce o b partition=0 from=shop
run 5s
