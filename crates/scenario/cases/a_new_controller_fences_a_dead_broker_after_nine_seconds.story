# The active controller and a leader die together. The successor ends the dead broker's session 9 s after it has become active.
# Source: observed on Kafka 4.3.1, three times: 9.006 s, 9.014 s and 9.03 s.
cluster brokers=3 controllers=3 process.roles=broker,controller
topic orders assignment=1,2,3
begin
crash b1
run until quorum state=active
label elected
run until orders-0 leader=2
expect time since=elected at=9s..9.5s
