# Broker 2 has every committed record. Starting it and electing it before broker 1 returns loses nothing.
# ask: why orders-0
# must: To fix this, start broker 2 again, then trigger an unclean election to make broker 2 the leader
# must: Broker 2 has every acknowledged record
# must: Keep broker 1 down
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=first acks=all
settle
crash b3
run 12s
produce orders value=second acks=all
run 2s
crash b2
run 12s
power-loss b1
run 12s
start b3
produce orders value=third acks=all
run 5s
