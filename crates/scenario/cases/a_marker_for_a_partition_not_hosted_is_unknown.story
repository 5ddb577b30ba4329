# WriteTxnMarkers knows only hosted partitions; Produce would answer NOT_LEADER_OR_FOLLOWER.
# Source: KafkaApis.handleWriteTxnMarkersRequest
cluster brokers=2
topic t assignment=1
request write-txn-markers b2 t-0 producer-id=7 producer-epoch=1 result=commit
run 1s
expect answer error=UNKNOWN_TOPIC_OR_PARTITION
