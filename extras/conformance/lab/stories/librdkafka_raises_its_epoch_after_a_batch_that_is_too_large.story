# A batch that fails for good leaves a gap, so every partition starts again at sequence 0 in the next epoch.
cluster brokers=1
topic t assignment=1 max.message.bytes=2000
topic u assignment=1
producer p client=librdkafka enable.idempotence=true
produce t a from=p
produce u x from=p
settle
produce t b size=5KB from=p
settle
produce t c from=p
produce u y from=p
settle
expect p acknowledged=4 failed=1 error=MSG_SIZE_TOO_LARGE
expect u-0@1 producer-epoch=1 sequence=0
