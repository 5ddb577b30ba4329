# After the fatal error, a record that lingers for another partition is purged, and later calls fail.
cluster brokers=2
topic t assignment=1,2 unclean.leader.election.enable=true
topic u assignment=2
producer p client=librdkafka enable.idempotence=true linger.ms=3000
produce t a from=p
settle
stop b2
settle
produce t b from=p
settle
stop b1
start b2
settle
produce t c from=p
run 1500ms
produce u x from=p
settle
expect p acknowledged=2 failed=2 error=_PURGE_QUEUE
produce u y from=p
settle
expect p failed=3 error=_FATAL
expect u-0 leo=0
