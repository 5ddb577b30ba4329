# One record travels from the producer to the leader, then to the followers, and finally to the consumer.
cluster brokers=3 seed=10
topic orders assignment=1,2,3
produce orders value=order count=2
consume orders-0
settle
run 700ms

begin
draw log
say log "Kafka stores records in a list called a log." "A record is one message, such as an order. This log has two records, A and B. New records are always added at the end."
focus orders-0@0 orders-0@1
run 10ms
draw offsets
say offsets "Each record has a number, called its offset." "A is at offset 0, and B is at offset 1. A reader only has to remember which offset it has reached."
focus orders-0@0 orders-0@1
run 10ms
say topic "Records of the same kind form a topic, such as orders." "A topic is split into logs called partitions, so that several servers can share the work. This topic has a single partition, orders-0."
focus orders-0
run 10ms
draw offsets followers
say copies "Three servers, called brokers, each keep a copy." "Each copy of a partition is called a replica. If one broker is lost, A and B are still on the other two."
focus b1 b2 b3
run 5ms
draw offsets followers roles
say roles "One replica is the leader, and the others are followers." "Broker 1 is the leader of orders-0. Brokers 2 and 3 are its followers."
focus followers
run 5ms
draw offsets followers roles producer
say producer "An application that writes records is called a producer." "This one has already sent A and B, and is about to send a new record, C."
focus producer
ask destination "Where does the producer send C?"
answer wrong "To all three brokers" "b2.orders-0 leo=3 and b3.orders-0 leo=3" "Producers would then have to agree on the order among themselves. In Kafka, a single broker decides the order."
answer right "To the leader only" "b1.orders-0 leo=3 and b2.orders-0 leo=2 and b3.orders-0 leo=2" "Only the leader accepts new records, so every replica gets them in the same order."
answer wrong "To a follower, to take load off the leader" "b1.orders-0 leo=2 and b2.orders-0 leo=3" "Broker 2 would get it first only if it were the leader. Followers reject writes." replace="assignment=1,2,3" with="assignment=2,1,3"
run 20ms
produce orders value=order
run until orders-0 leo=3
reveal
say appended "The leader has added C to the end of its log." "For now, this is the only copy of C."
focus orders-0@2
run 100us
draw offsets followers roles producer consumer
say consumer "An application that reads records is called a consumer." "This one has read A and B and is waiting for more."
focus consumer
ask readable "When does the consumer get C?"
answer wrong "Right away, since the leader has it" "not b2.orders-0 leo=3 and not b3.orders-0 leo=3" "That would be true if the partition had only one replica. C could then be read, and later be lost along with its broker." replace="assignment=1,2,3" with="assignment=1"
answer wrong "When two of the three brokers have it" "b2.orders-0 leo=3 and b3.orders-0 leo=2" "Two would be enough if broker 3 were known to be down. Kafka doesn't go by a majority." replace="begin" with="stop b3; run 10s; begin"
answer right "When all three brokers have it" "b2.orders-0 leo=3 and b3.orders-0 leo=3" "Kafka waits for every replica that is keeping up. These are the in-sync replicas, or ISR."
run until b2.orders-0 leo=3
draw offsets followers roles producer consumer fetches
say fetched "The followers fetch C from the leader." "The leader never pushes records. Each follower keeps asking for whatever comes after the end of its own log."
focus fetches
run until orders-0 hw=3
draw offsets followers roles producer consumer fetches high-watermark isr
say committed "Every in-sync replica has C, so it is committed." "In the picture, water covers the committed records, and its edge is called the high watermark. Consumers can read up to that point."
focus high-watermark
run until producer acknowledged=3
run until consumer received=3
reveal
say read "The consumer reads C, and the producer gets a response." "That response is called an acknowledgement. It confirms that every in-sync replica has the record."
focus producer consumer
run 20ms
