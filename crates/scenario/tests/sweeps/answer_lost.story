# The producer's connection breaks at any moment while it sends record D.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all enable.idempotence=false retries=5
produce orders A from=shop
produce orders B from=shop
produce orders C from=shop
settle
slow shop by=100ms
slow b1-b2 by=50ms
slow b1-b3 by=50ms
begin
draw roles followers high-watermark producer
produce orders D from=shop
sweep "The connection breaks" over=400ms at=250ms show=end
reset shop-b1
settle

mark "the leader has it" "b1.orders-0 leo=4"
mark "committed" "orders-0 hw=4"
mark "answered" "shop acknowledged=4"
compare "no retries" retries=0
compare "retries" enable.idempotence=false
expect outcomes safe 105ms..106ms duplicated 305ms..307ms safe
compare "idempotence" enable.idempotence=true
expect outcomes safe
