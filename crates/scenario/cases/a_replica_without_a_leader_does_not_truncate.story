# A log without leader epochs is cut to its high watermark by its fetcher. While nobody leads there is none, so nothing is cut.
# Source: ReplicaManager.applyLocalFollowersDelta, AbstractFetcherThread.truncateToHighWatermark.
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=2
run 100ms
request delete-records b1 t-0 before=2
run 100ms
crash b1
run until t-0 leader=none
start b1
run until b1.t-0 role=leader
expect b1.t-0 leo=2 log-start=0
