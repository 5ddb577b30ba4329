# Without comparing logs, a voter that missed a committed topic is elected.
# Source: KafkaRaftClient.handleVoteRequest.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
rule vote-needs-current-log off
crash c3
topic u assignment=1
settle
crash c1 c2
start c3
run 1s
start c2
run until c3 role=leader
expect finding Q-02
