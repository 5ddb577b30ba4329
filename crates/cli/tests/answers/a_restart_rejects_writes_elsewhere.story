# Restarting broker 2 takes pay-0 below its minimum until the broker is back in the ISR.
# ask: why
# must: then restart broker 2
# must: These steps make pay-0 reject acks=all writes for a while
cluster brokers=2 log.dirs=/d1,/d2
topic pay assignment=1,2 min.insync.replicas=2
topic logs assignment=1,2
producer shop retries=0
produce pay k from=shop
produce logs k from=shop
settle
begin
fail-disk b2 /d2
produce pay k{n} rate=20 count=3000 from=shop
run 20s
