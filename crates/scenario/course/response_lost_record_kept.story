# When a produce response is lost, the record stays in the log, but the producer can't know that. If it sends the record again, it is stored twice.
# Source: Sender.handleProduceResponse (disconnect); NetworkException. Without idempotence, which would recognise the repetition.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer-1 enable.idempotence=false retries=0
producer producer-2 enable.idempotence=false
produce orders value=w0 from=producer-1
settle
produce orders value=w1 from=producer-2
settle
run 700ms
expect orders-0 leader=1 isr=1,2,3 leo=2 hw=2
begin
say start "Two producers with acks=all have each written a record." "Neither is idempotent, and each will lose a response. When that happens, producer-1 will give up (retries=0), while producer-2 will retry (the default)."
focus orders-0 producer-1 producer-2
run 20ms
produce orders value=k1 from=producer-1
run until b1.orders-0 leo=3
lose b1>producer-1
say appended "The leader has appended C, and the producer is waiting." "The followers fetch the record as usual, but the leader's response is going to be lost."
focus orders-0@2 producer-1
show for 120us
run until orders-0 hw=3
say committed "Record C is committed, and the response is on its way." "The connection will drop before the response arrives."
focus orders-0@2 producer-1
show for 120us
run until producer-1 failed=1
say failed "The producer reports a failure, but the record was written." "The connection dropped before the response arrived (NETWORK_EXCEPTION). To the producer, that looks the same as a request that never reached the broker."
focus orders-0@2 producer-1
show for 100ms
expect producer-1 acknowledged=1 failed=1 error=NETWORK_EXCEPTION
expect orders-0@2 value=k1
expect orders-0 leo=3 hw=3
run 600ms
produce orders key=C value=k1 from=producer-1
run until producer-1 acknowledged=2
say sent-again "The application resends C, and it is stored a second time." "Calling send() again always creates a new record, with or without idempotence."
focus orders-0@2 orders-0@3 producer-1 producer
expect orders-0@3 value=k1
settle
run 600ms
produce orders value=k2 from=producer-2
run until b1.orders-0 leo=5
lose b1>producer-2
run until orders-0 hw=5
say lost-too "The other producer's record, D, is committed at offset 4." "The response is on its way, but it will be lost as well."
focus orders-0@4 producer-2
show for 120us
ask retry "Record D is committed, but its producer gets no response. What does the producer do?"
answer right "It resends D, and the log has it twice" "producer-2 duplicated=1" "Without idempotence, the leader can't tell a retry from a new record."
answer wrong "It resends D, and the leader recognises the retry" "producer-2 duplicated=0 acknowledged=2" "That requires enable.idempotence=true, which is the default." replace="producer-2 enable.idempotence=false" with="producer-2"
answer wrong "It reports a failure" "producer-2 failed=1" "It would do that with retries=0, like the other producer." replace="producer-2 enable.idempotence=false" with="producer-2 retries=0"
run until producer-2 acknowledged=2
reveal
say retried "The client retries automatically, and D is stored twice." "Idempotence is off, so the leader can't recognise the retry. The application sees no error, and consumers will read both copies, since both are committed."
focus orders-0@4 orders-0@5 producer-2
expect orders-0@4 value=k2
expect orders-0@5 value=k2
expect producer-2 acknowledged=2 failed=0
settle
expect orders-0 leo=6 hw=6
expect b3.orders-0@5 value=k2
say end "With idempotence, D would have been stored only once." "It is on by default, and lets the leader recognise a retry. It doesn't help when the application calls send() again, because that creates a new record."
focus orders-0@4 orders-0@5
show for 10ms
run 20ms
