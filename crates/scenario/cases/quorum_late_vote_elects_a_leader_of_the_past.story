# A candidate gets its vote after a later epoch has been won. It leads its own epoch, commits nothing, and is not the active one.
# Source: KafkaRaftClient.handleVoteResponse.
cluster brokers=1 controllers=3
begin
crash c1
run until c2 role=candidate
pause c2
start c1
run until quorum state=active
alias winner active
resume c2
run until c2 role=leader
expect quorum state=active
settle
expect winner role=leader
expect c2 role=follower uncommitted=0
