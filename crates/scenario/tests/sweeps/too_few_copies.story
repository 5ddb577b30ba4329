# The followers cannot fetch. The leader dies at any moment, and a follower is elected even if it is not in sync.
cluster brokers=3 replica.lag.time.max.ms=2000
topic orders assignment=1,2,3 min.insync.replicas=1 unclean.leader.election.enable=true
producer shop acks=all
produce orders A from=shop
produce orders B from=shop
produce orders C from=shop
settle
cut b1-b2
cut b1-b3
begin
draw roles followers high-watermark isr producer
produce orders D from=shop
sweep "The leader dies" over=4s at=3500ms
crash b1
settle

mark "only the leader is in sync" "orders-0 isr=1"
compare min.insync.replicas=1
expect outcomes safe 2s..3s lost
compare min.insync.replicas=2
expect outcomes safe
