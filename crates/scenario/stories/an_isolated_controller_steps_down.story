# The active controller is cut off from everybody. The majority elects another, and the isolated one resigns by itself.
# Source: LeaderState.timeUntilCheckQuorumExpires, KafkaRaftClient.pollResigned; KIP-595, KIP-996.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
settle
begin
say start "The active controller is about to be cut off." "Its process keeps running, and nobody tells it."
run 1s
isolate old
label cut
run 1s
say alone "It still takes itself for the leader." "It goes on writing a NoOp record every half second. No other voter fetches them, so none is committed."
run until quorum state=active
say two "The other two have elected a leader of their own." "For a moment two controllers believe that they lead. Only the one with a majority can commit anything."
run until old role=prospective
expect time at=3.5s..5s since=cut
say resigned "The isolated one has stepped down." "No majority fetched from it for 3 seconds. Now it asks for pre-votes in vain, which does not raise its epoch."
settle
alias successor active
produce orders b from=shop
run until shop acknowledged=2
say heals "The network heals." "Watch what becomes of the records that only the old leader has."
heal all
run until old role=follower
settle
say follows "It cuts them off and follows." "Its return caused no election, and the partition never noticed."
expect successor role=leader
expect orders-0 leader=1 epoch=0 isr=1,2,3 hw=2
run 1s
