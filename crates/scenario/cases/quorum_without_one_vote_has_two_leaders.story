# Two candidates of one epoch vote for each other, and both win.
# Source: CandidateState.canGrantVote.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
rule one-vote-per-epoch off
slow c2-c3 by=50ms
crash c1
run 3s
expect finding Q-01
