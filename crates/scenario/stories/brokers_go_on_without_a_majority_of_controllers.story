# Two of three controllers die. Brokers keep serving, but nothing can be decided: one dead follower then stops acks=all.
# Source: LeaderState.timeUntilCheckQuorumExpires, Partition.maybeIncrementLeaderHW; observed on 4.3.1.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "Both standby controllers are about to crash." "One of three is no majority."
run 1s
crash second third
run until old role=prospective
say none "No controller is active." "The leader resigned after 3 seconds without a majority, and cannot be elected again alone."
expect quorum state=no-majority
produce orders b from=shop
run until shop acknowledged=2
say served "The brokers go on with what they know." "Leader and ISR are unchanged, so acks=all succeeds. Now a follower crashes too."
run 1s
crash b3
request produce b1 orders-0 value=c acks=all timeout=5s as=waiting
run 12s
say stuck "Broker 3 is dead, and stays in the ISR." "Only a controller can take it out. The high watermark waits for it, so acks=all has timed out."
expect waiting error=REQUEST_TIMED_OUT base-offset=2
expect orders-0 leader=1 isr=1,2,3 leo=3 hw=2
run 1s
start second
run until quorum state=active
say back "A second voter makes a majority again." "The active controller gives every broker a fresh session. That of broker 3 ends in 9 seconds."
run until orders-0 isr=1,2
settle
say shrunk "Broker 3 is fenced, and the record is committed." "Its request had timed out, but it had been written."
expect orders-0 leader=1 isr=1,2 hw=3
run 1s
