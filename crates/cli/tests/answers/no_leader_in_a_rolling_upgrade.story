# Retold from https://github.com/OpenSourceHelpCommunity/Questions/issues/219:
# why has a partition with two copies no leader
# during a rolling upgrade of three brokers?
# ask: why test-0
# must: Broker 1 can't be elected while it is fenced
# must: Broker 2 can't be elected because it is shutting down
cluster brokers=3
topic test assignment=1,2
produce test a
settle
begin
stop b1
run until b1 state=down
start b1
stop b2
run 2s
