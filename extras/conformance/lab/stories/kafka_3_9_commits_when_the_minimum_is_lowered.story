# A record with acks=1 waits below min.insync.replicas.
cluster brokers=2 kafka=3.9
topic t assignment=1,2 min.insync.replicas=2
settle
stop b2
settle
produce t a acks=1
run 1s
config topic t min.insync.replicas=1
run 2s
produce t b acks=1
run 1s
settle
