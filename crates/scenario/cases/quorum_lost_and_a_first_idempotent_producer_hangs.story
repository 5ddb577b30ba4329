# Without a majority no broker gets a block of producer ids, so a first idempotent producer sends nothing.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash c2 c3
run 6s
producer shop
produce t a from=shop
run 200s
expect shop acknowledged=0
expect t-0 leo=0
