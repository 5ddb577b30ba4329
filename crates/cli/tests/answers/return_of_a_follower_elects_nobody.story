# From librdkafka issue 1575. A follower is fenced, and then the leader. Only the leader is in the ELR.
# ask: why t-0
# must: broker 2 could only become leader through an unclean election, because it isn't in the ISR or the ELR of t-0
# must-not: broker 1 could only become leader through an unclean election
# must: and then the high watermark\.\s+Broker 1 still believes it is the leader
cluster brokers=3
topic t assignment=1,2
producer p client=librdkafka
produce t w from=p
run 1s
begin
produce t a{n} count=30 rate=1 from=p
pause b2
run 11s
pause b1
run 11s
