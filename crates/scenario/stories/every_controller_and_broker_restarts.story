# Every controller and broker is killed. Brokers cannot register until a majority of the controllers is back.
# Source: QuorumState.initialize, ClusterControlManager.activate, BrokerLifecycleManager; KIP-595, KIP-631.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "All six processes are about to be killed." "Their disks stay as they are."
run 1s
crash old second third b1 b2 b3
run 1s
say down "Everything is down." "The brokers and one controller start first."
start old b1 b2 b3
run until old role=prospective
say one "One controller is not enough." "It led before, but has to be elected again. The brokers cannot register, and would exit after 60 seconds."
expect quorum state=no-majority
run 2s
start second
run until quorum state=active
say majority "Two controllers have elected a leader." "Its log says that three brokers are alive. It refuses the new processes until the old sessions end, in 9 seconds."
expect quorum topics=orders
start third
run until b1 state=running
run until b2 state=running
run until b3 state=running
run until orders-0 isr=1,2,3
settle
say back "The partition is back, with its record." "The metadata came from the controllers' disks, and the record from the brokers'."
expect orders-0 isr=1,2,3 log=a hw=1
expect third role=follower
run 1s
