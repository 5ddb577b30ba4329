# A Fetch of 1 MiB brings one batch of 600 KB and the start of the next, which is discarded but counted. So 15 MB at 1 MB/s take
# about 25 s.
cluster brokers=2
topic t assignment=1

produce t k{n} count=25 size=600KB
settle
reassign t-0 replicas=1,2 throttle=1MB/s
run until t-0 reassigning=false max=90s
