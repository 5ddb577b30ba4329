# A topic is deleted while a broker is down, and created again. The broker returns with the old log and sets it aside.
# Source: ReplicationControlManager.deleteTopic; LogManager.asyncDelete, isStrayReplica; KIP-516.
cluster brokers=3
topic orders assignment=1,2,3
producer shop
produce orders old-{n} count=3 from=shop
settle
begin
say start "Three brokers hold three records." "Broker 3 is about to stop."
run 1s
stop b3
run until b3 state=down
settle
say down "Broker 3 is down, with its copy on disk." "Now somebody deletes the topic."
run 1s
delete-topic orders as=deletion
settle
print deletion
say deleted "The topic is gone." "The controller did not wait for broker 3. Brokers 1 and 2 have renamed their logs, and will remove them in a minute."
expect b1 renamed-logs=orders-0-delete
expect b2 renamed-logs=orders-0-delete
expect b3 renamed-logs=none
run 1s
topic orders assignment=1,2,3
settle
say again "A new topic has the same name, and another id." "Its offsets begin at 0."
expect orders-0 leader=1 epoch=0 isr=1,2 leo=0
produce orders new-0 from=shop
settle
say returns "Broker 3 returns with the three old records." "Will they come back?"
start b3
run until orders-0 isr=1,2,3
settle
say stray "No: the old log has the old topic's id." "Broker 3 set it aside as stray and copied the new topic. The stray directory stays until an operator removes it."
expect b3 renamed-logs=orders-0-stray
expect b3.orders-0 log=new-0 hw=1
run 1s
