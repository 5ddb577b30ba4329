# Reading and committing go to different partitions. When only the commits fail, nobody notices until a member restarts.
# Source: CoordinatorRuntime; ConsumerCoordinator.maybeAutoCommitOffsetsAsync, initWithCommittedOffsetsIfNeeded.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2
topic __consumer_offsets assignment=3
producer shop
consumer app-1 group.id=billing auto.offset.reset=earliest session.timeout.ms=10000
consumer app-2 group.id=billing auto.offset.reset=earliest session.timeout.ms=10000
subscribe orders by=app-1
subscribe orders by=app-2
settle
run until billing.orders-0 saved=0
settle
begin
say start "Two members share one partition, so one of them reads." "app-1 has orders-0 and app-2 stands by. Their group, billing, saves one number for the partition: its committed offset, now 0."
focus orders-0
produce orders o{n} count=2 from=shop
run until app-1 received=2
say read "app-1 has read two records. Only app-1 knows that." "Its position is 2, and lives in its memory. Every 5 seconds it commits that position for the group."
expect billing.orders-0 saved=0
run until billing.orders-0 saved=2
say committed "A commit is a record in another topic." "It went to __consumer_offsets, whose leader, broker 3, is the group's coordinator. In this cluster that topic has one copy."
focus orders-0 __consumer_offsets-0
run 200ms
crash b3
run 200ms
say down "The coordinator is gone, and no other broker has its log." "orders-0 lives on brokers 1 and 2, so writing and reading go on."
focus orders-0 __consumer_offsets-0
produce orders o{n} first=2 count=3 from=shop
run until app-1 received=5
run 10s
say unnoticed "app-1 has read all five. The committed offset is still 2." "There is nobody to commit to. Commits by time throw no exception, so the application sees nothing wrong."
focus orders-0
expect app-1.orders-0 position=5 saved=2
crash app-1
run 500ms
say crashed "app-1 has crashed, and its position is gone with it." "Nobody takes its partition yet: only a coordinator can remove a member."
start b3
run until billing state=Stable
say back "Broker 3 is back and has read the group from its log." "It finds offset 2 and two members. It gives app-1 a whole session, here 10 seconds, to send a heartbeat."
focus orders-0 __consumer_offsets-0
run until app-2 assigned=orders-0
say moved "app-2 gets the partition, and asks where to begin." "The answer is the committed offset, 2."
focus orders-0
run until app-2 received=3
say again "Everything since the last commit came again." "Offsets 2 to 4 were processed twice. Had broker 3 lost its disk, auto.offset.reset=earliest would have brought back all five."
run until billing.orders-0 saved=5
say lesson "Three copies of __consumer_offsets keep the repeat short." "Another broker then takes over within seconds (offsets.topic.replication.factor). Some records can always come twice, so processing has to allow for that."
run 20ms
