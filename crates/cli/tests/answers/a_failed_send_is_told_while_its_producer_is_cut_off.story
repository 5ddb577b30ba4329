# ask: why
# must: stored anyway
# The paused leader finds the request in its socket after the producer has given up.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer p acks=1 request.timeout.ms=3000 retries=0
produce orders A from=p
settle
begin
pause b1
produce orders D from=p
run 5s
cut p-b1
resume b1
run 6s
expect orders-0 log=A,D
