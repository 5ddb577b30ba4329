# The first response gets a reset, and the second can't be written, so the broker drops the other three requests.
# Source: observed on 4.3.1, in 3 of 3 runs with acks=all and 3 of 3 with acks=1.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all retries=0 request.timeout.ms=2000
produce orders w from=shop
settle
begin
pause b1
produce orders k{n} count=5 rate=10 from=shop
run 3500ms
resume b1
run 3s
expect shop failed=5
expect orders-0 log=w,k0,k1
