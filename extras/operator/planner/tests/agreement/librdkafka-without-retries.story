cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop client=librdkafka retries=0
produce orders A from=shop
settle
begin
produce orders k{n} count=600 rate=20 from=shop
run 2s
roll b1
elect preferred
run 30s
expect shop acknowledged=601 failed=0
