# A running move has put broker 2 first in the assignment, and will take the leadership from broker 1.
# ask: why t-0
# must: Broker 1 was elected .* chose it because it was active and came first in the replica assignment at the time
# must: unless an election or a reassignment replaces it
cluster brokers=2
topic t assignment=1
cut b1-b2
begin
reassign t-0 replicas=2
run 1s
