# What a consumer read with read_uncommitted breaks no promise of read_committed.
# Source: FetchIsolation.of.
cluster brokers=3
topic t assignment=1,2,3
request produce b1 t-0 key=a producer-id=7 transactional=true
consume t-0
run until consumer.t-0 position=1
config consumer consumer isolation.level=read_committed
request write-txn-markers b1 t-0 producer-id=7 producer-epoch=1 result=abort
run until consumer.t-0 position=2
