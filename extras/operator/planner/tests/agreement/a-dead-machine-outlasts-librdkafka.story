cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop client=librdkafka enable.idempotence=true message.timeout.ms=30000
produce orders A from=shop
settle
begin
power-loss b1
produce orders B from=shop
run 40s
expect shop failed=1 error=_MSG_TIMED_OUT
