# The 30 s count from the last time the follower was caught up, so they are over. The first lag check after a write removes it.
# ask: why tickets-0 b2
# must: have already passed, so the first lag check after a write
# must-not: After a write, it will have 30 s
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
produce tickets first
settle
begin
cut b2-b1
run 58s
