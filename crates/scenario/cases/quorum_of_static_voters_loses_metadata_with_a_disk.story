# An empty static voter elects one that missed a committed topic. Brokers that applied it halt.
# Source: KIP-853, Motivation; KafkaRaftClient.handleFetchResponse.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash c3
topic u assignment=1
settle
crash c1
lose-disk c2
start c2 c3
run 10s
expect quorum leader=c3 topics=t
expect b1 state=down
