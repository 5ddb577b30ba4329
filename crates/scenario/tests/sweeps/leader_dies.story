# The leader dies at any moment in the life of record D.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders A from=shop
produce orders B from=shop
produce orders C from=shop
settle
slow shop by=60ms where=sender
slow b1-b2 by=240ms where=sender
slow b1-b3 by=240ms where=sender
begin
draw roles followers high-watermark producer
produce orders D from=shop
sweep "The leader dies" over=700ms at=200ms
crash b1
settle

mark "the leader has it" "b1.orders-0 leo=4"
mark "followers have it" "b2.orders-0 leo=4 and b3.orders-0 leo=4"
mark "committed" "orders-0 hw=4"
compare acks=0
expect outcomes lost 305ms..306ms safe
compare acks=1
expect outcomes safe 125ms..126ms lost 305ms..306ms safe
compare acks=all
expect outcomes safe
