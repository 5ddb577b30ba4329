# A batch uses up its retries below min ISR. The next is refused as out of order, and is written in a new epoch.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
producer p client=librdkafka enable.idempotence=true retries=1
produce t a from=p
settle
stop b2
settle
produce t b from=p
settle
start b2
settle
produce t c from=p
settle
expect p acknowledged=2 failed=1 error=NOT_ENOUGH_REPLICAS
expect t-0@1 producer-epoch=1 sequence=0
