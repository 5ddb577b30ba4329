# One record goes from the producer to the leader, to the followers, and to the consumer.
cluster brokers=3 seed=10
topic orders assignment=1,2,3
produce orders value=order count=2
consume orders-0
settle
run 700ms

begin
draw log
say log "Kafka keeps records in a list, called a log." "A record is one message, such as an order. This log holds two, A and B. A new record always goes to the end."
focus orders-0@0 orders-0@1
run 10ms
draw offsets
say offsets "Each record has a number: its offset." "A is at offset 0, and B at offset 1. A reader only has to remember how far it has got."
focus orders-0@0 orders-0@1
run 10ms
say topic "Records of one kind form a topic: here, orders." "A topic is split into logs, called partitions, so that several servers can share the work. This one has a single partition, orders-0."
focus orders-0
run 10ms
draw offsets followers
say copies "Three servers, called brokers, each keep a copy." "Each copy of a partition is called a replica. If one broker is lost, A and B are still there."
focus b1 b2 b3
run 5ms
draw offsets followers roles
say roles "One replica leads, and the others follow." "Broker 1 is the leader of orders-0. Brokers 2 and 3 are its followers."
focus followers
run 5ms
draw offsets followers roles producer
say producer "An application that writes is called a producer." "This one has sent A and B, and is about to send a new record, C."
focus producer
ask destination "Where does the producer send C?"
answer wrong "To all three brokers" "b2.orders-0 leo=3 and b3.orders-0 leo=3" "Producers would then have to agree on the order among themselves. In Kafka one broker decides it."
answer right "To the leader only" "b1.orders-0 leo=3 and b2.orders-0 leo=2 and b3.orders-0 leo=2" "The leader alone adds records, so all copies get them in the same order."
answer wrong "To a follower, to spare the leader" "b1.orders-0 leo=2 and b2.orders-0 leo=3" "Broker 2 would get it first only if it were the leader. A follower refuses writes." replace="assignment=1,2,3" with="assignment=2,1,3"
run 20ms
produce orders value=order
run until orders-0 leo=3
reveal
say appended "The leader has added C to the end of its log." "So far it is the only copy."
focus orders-0@2
run 100us
draw offsets followers roles producer consumer
say consumer "An application that reads is called a consumer." "This one has read A and B, and is waiting for more."
focus consumer
ask readable "When does the consumer get C?"
answer wrong "Now: the leader has it" "not b2.orders-0 leo=3 and not b3.orders-0 leo=3" "That would be so if the partition had no other copy. C could then be read, and vanish with its broker." replace="assignment=1,2,3" with="assignment=1"
answer wrong "When two of the three brokers have it" "b2.orders-0 leo=3 and b3.orders-0 leo=2" "Two would be enough if broker 3 were known to be down. Kafka does not count a majority." replace="begin" with="stop b3; run 10s; begin"
answer right "When all three brokers have it" "b2.orders-0 leo=3 and b3.orders-0 leo=3" "Kafka waits for every replica that is keeping up. These are the in-sync replicas, or ISR."
run until b2.orders-0 leo=3
draw offsets followers roles producer consumer fetches
say fetched "The followers fetch C from the leader." "The leader sends nothing unasked. Each follower keeps asking for what comes after the end of its own log."
focus fetches
run until orders-0 hw=3
draw offsets followers roles producer consumer fetches high-watermark isr
say committed "Every in-sync replica has C: it is committed." "The water covers the committed records, and its edge is called the high watermark. Consumers may read up to there."
focus high-watermark
run until producer acknowledged=3
run until consumer received=3
reveal
say read "The consumer reads C, and the producer is told." "That answer to the producer is called an acknowledgement. It says that every in-sync replica has the record."
focus producer consumer
run 20ms
