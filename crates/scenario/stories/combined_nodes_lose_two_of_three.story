# Three nodes are broker and controller at once. When two die, the third has every record and still cannot take over.
# Source: KafkaRaftServer, LeaderState.timeUntilCheckQuorumExpires; KIP-631.
cluster brokers=3 controllers=3 process.roles=broker,controller
topic orders assignment=1,3,2
producer shop
produce orders a from=shop
settle
begin
say start "Each node is a broker and a controller." "With three replicas and min.insync.replicas=1, one node looks like enough."
run 1s
crash b1 b2
say crashed "Two nodes are gone, and two votes with them." "Broker 3 is in the ISR. Watch whether it is elected."
run 15s
say stuck "The dead broker is still the leader." "Only an active controller could elect broker 3, and one voter of three is no majority."
expect quorum state=no-majority
expect orders-0 leader=1 epoch=0 isr=1,2,3
request produce b3 orders-0 value=b acks=1 as=refused
run 1s
expect refused error=NOT_LEADER_OR_FOLLOWER
start b2
run until quorum state=active
say majority "Node 2 is back, and so is the quorum." "Broker 1 gets a fresh session like the others, so 9 more seconds pass."
run until orders-0 leader=3
run until b2 state=running
settle
say elected "Now broker 3 leads." "Three combined nodes survive the loss of one, whatever the replication factor."
expect orders-0 leader=3 isr=2,3 log=a
run 1s
