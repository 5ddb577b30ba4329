# The controller elects leaders and tracks the ISR. Records never pass through it, so writes continue while it is paused.
# Source: ReplicaManager.appendRecords; BrokerHeartbeatManager; ReplicationControlManager.handleBrokerFenced; KIP-631.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=k0 from=producer
settle
begin
say start "The controller isn't a broker and doesn't lead any partition." "It has no copy of A. It stores the metadata that brokers rely on, such as the fact that broker 1 is the leader and all three replicas are in sync."
focus c1 orders-0
run 20ms
pause c1
say paused "The controller is paused." "A real cluster has a quorum of controllers, so another one would take over. This cluster has only one."
focus c1
ask write "Record B is about to be sent with acks=all. What happens to it?"
answer wrong "It isn't written until the controller is back" "orders-0 leo=1" "That would be true if records passed through the controller. It only decides which replica is the leader and which are in sync."
answer wrong "It is written, but not committed" "orders-0 leo=2 hw=1" "That would happen if a follower failed as well, because only the controller can remove it from the ISR." replace="pause c1" with="pause c1 b3"
answer right "It is committed and acknowledged as usual" "producer acknowledged=2" "The leader and its followers don't need the controller as long as nothing has to change."
run 1s
produce orders value=k1 from=producer
run until producer acknowledged=2
reveal
say written "Record B is committed and acknowledged as usual." "The producer and the followers talk directly to the leader, so the write didn't involve the paused controller."
focus c1 orders-0@1 producer
expect c1 state=paused
expect orders-0 leo=2 hw=2
run 1s
crash b1
run 15s
say no-election "Broker 1 is down, and no other broker has taken over." "The controller is still paused. Brokers 2 and 3 have every record, but followers can't elect a leader among themselves."
focus c1 orders-0
expect b2.orders-0 role=follower leo=2
expect b3.orders-0 role=follower leo=2
run 20ms
resume c1
say resumed "The controller resumes, and reads what is waiting in its sockets." "That includes broker 1's last heartbeat. Here it is read in time to renew the session, which delays the election by 9 s."
focus c1
show for 10ms
run until b2.orders-0 role=leader
settle
say elected "The controller elects broker 2." "Only the controller can change a partition's leader. It did so once broker 1's session had expired."
focus c1 orders-0
expect orders-0 leader=2 hw=2
run 20ms
