# ListOffsets finds the first record at or after a time. The oldest open transaction holds the last stable offset.
# Source: UnifiedLog.fetchOffsetByTimestamp, lastStableOffset; ProducerStateManager.firstUnstableOffset.
cluster brokers=1
topic t
request produce b1 t-0 key=a timestamp=1000
request produce b1 t-0 key=b timestamp=3000 producer-id=7 transactional=true
request produce b1 t-0 key=c timestamp=2000 producer-id=8 transactional=true
run 1s
request list-offsets b1 t-0 at=1500 as=found
request list-offsets b1 t-0 at=latest as=latest
request fetch b1 t-0 offset=1 as=fetched
run 1s
expect found offset=1 timestamp=3000 epoch=0
expect latest offset=3 timestamp=-1 epoch=0
expect fetched log=b,c log-start=0
expect t-0 last-stable-offset=1 last-stable-offset-held-by=7
request write-txn-markers b1 t-0 producer-id=7 producer-epoch=1 result=commit
run 1s
expect t-0 last-stable-offset=2 last-stable-offset-held-by=8
request write-txn-markers b1 t-0 producer-id=8 producer-epoch=1 result=abort
run 1s
expect t-0 log=a,b,c,commit,abort last-stable-offset-held-by=none
