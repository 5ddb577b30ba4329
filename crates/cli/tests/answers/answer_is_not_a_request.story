# A follower sends Fetch, and the leader answers it.
# ask: why t-0
# must: The Fetch response from broker 1 to broker 2 is in flight
# must-not: Fetch request from broker 1 to broker 2
cluster brokers=2
topic t assignment=1,2
begin
produce t a
run until b1.t-0 leo=1
