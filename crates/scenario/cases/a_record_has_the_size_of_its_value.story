# size= counts in the batch as a real value would. Beside it are 61 bytes of batch header, the key, and 11 to 21 bytes of the record.
# Source: DefaultRecordBatch.RECORD_BATCH_OVERHEAD; DefaultRecord.sizeInBytes, MAX_RECORD_OVERHEAD; KafkaProducer.ensureValidRecordSize.
cluster brokers=1
topic t assignment=1
producer app
produce t k0 size=500KB from=app
settle
expect t-0 size=500074..500084 log=k0
expect b1 disk-used=500074..500084
# max.request.size is 1 MiB.
produce t k1 size=1MiB from=app
settle
expect app failed=1 acknowledged=1
# max.message.bytes is 1 MiB + 12.
request produce b1 t-0 key=k2 size=2MB
run until answer error=MESSAGE_TOO_LARGE
