# A new record waits until broker 2 is dropped from the ISR, at most 45 s, and is then committed with the link still cut.
# ask: explain
# must-not: New records in tickets-0 can't be committed(\.| because the link between brokers 1 and 2 is cut\.\n)
# must: can't be committed until broker 2 leaves the ISR
# must: Record second is safe
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
produce tickets first
settle
begin
cut b2-b1
run 5s
produce tickets second
run 50s
