# A producer that gives up on a batch it has sent can't know whether it was stored. An idempotent producer then bumps its epoch and restarts its sequence at 0.
# Source: Sender.sendProducerData; TransactionManager.markSequenceUnresolved, maybeResolveSequences, bumpIdempotentProducerEpoch; KIP-360.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service linger.ms=0 request.timeout.ms=2000 delivery.timeout.ms=5000
produce orders.placed w0 from=order-service
settle
run 700ms
expect order-service acknowledged=1 producer-id=0 producer-epoch=0
begin
say start "The producer has written w0, with sequence number 0." "If a record isn't acknowledged within 5 s (delivery.timeout.ms), this producer gives up on it. The default is two minutes."
focus orders.placed-0@0 order-service sequences
cut b1>order-service
run 20ms
label sent
produce orders.placed k1 from=order-service
run until orders.placed-0 hw=2
say stored "Record k1 is committed, but the response can't get back." "The request reached broker 1, but the link is cut in the other direction. The response is stuck in transit, so the producer is still waiting."
focus orders.placed-0@1 order-service sequences
expect orders.placed-0@1 key=k1 producer-epoch=0 sequence=1
run until order-service failed=1 max=10s
expect time since=sent at=5s..5.001s
say given-up "The producer gives up after 5 s, although k1 was written." "The application gets a TimeoutException and can't tell whether the record was stored."
focus orders.placed-0@1 order-service sequences
expect order-service error=TimeoutException
expect orders.placed-0 leo=2 hw=2
expect order-service producer-epoch=1
heal b1>order-service
run 200ms
say new-epoch "Record k2 is stored, and the sequence restarts at 0." "Its sequence number is 0 instead of 2. A producer that gives up can't know whether the last number was used, so it starts over in a new producer epoch."
focus orders.placed-0@2 order-service sequences
show until orders.placed-0 hw=3
produce orders.placed k2 from=order-service
run until order-service acknowledged=2 max=20s
say goes-on "Record k2 is acknowledged with sequence number 0." "Record w0 has the same number, yet both are stored. Sequence numbers only apply within a producer epoch, and the leader rejects batches from older epochs."
focus orders.placed-0@2 order-service sequences
expect orders.placed-0@2 key=k2 producer-epoch=1 sequence=0
run 300ms
produce orders.placed k1 from=order-service
run until order-service acknowledged=3 max=20s
say resent "The application resends k1, and now it is in the log twice." "Calling send() again creates a new record, which gets sequence number 1 (k2 had 0). Only the application could have known that it was the same order."
focus orders.placed-0@1 orders.placed-0@3 sequences
expect orders.placed-0@3 key=k1 producer-epoch=1 sequence=1
expect order-service sent=4 acknowledged=3 failed=1
settle
say end "The first attempt at k1 failed, but it was stored anyway." "Idempotence covers the producer's own retries, but not retries by the application."
focus orders.placed-0@1 order-service
show for 10ms
run 20ms
---
   0.000000    -- The producer has written w0, with sequence number 0.
   0.000000  > cut b1>order-service
   0.000000  b1>order-service is cut
   0.020000  > produce orders.placed k1 from=order-service
   0.020000  order-service sends 1 record of orders.placed-0 to b1
   0.020374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.020577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.020708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.020830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.021126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.021126  b1 (leader) orders.placed-0: hw 1 → 2
   0.021126  b1 answers the produce of order-service to orders.placed-0: NONE
   0.021126    -- Record k1 is committed, but the response can't get back.
   0.521033  b3 (follower) orders.placed-0: hw 1 → 2
   0.521460  b2 (follower) orders.placed-0: hw 1 → 2
   5.020000  order-service begins epoch 1 of producer 0
   5.020000  order-service is told: 1 record to orders.placed-0 failed, TimeoutException
   5.020000    -- The producer gives up after 5 s, although k1 was written.
   5.020000  > heal b1>order-service
   5.020000  b1>order-service is whole
   5.220000    -- Record k2 is stored, and the sequence restarts at 0.
   5.220000  > produce orders.placed k2 from=order-service
   5.236367  order-service sends 1 record of orders.placed-0 to b1
   5.236741  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   5.236944  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   5.237075  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   5.237197  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   5.237493  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   5.237493  b1 (leader) orders.placed-0: hw 2 → 3
   5.237493  b1 answers the produce of order-service to orders.placed-0: NONE
   5.237792  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
   5.237792    -- Record k2 is acknowledged with sequence number 0.
   5.537792  > produce orders.placed k1 from=order-service
   5.537792  order-service sends 1 record of orders.placed-0 to b1
   5.538166  b1 appends 3 of orders.placed-0: leo 4, hw 3, epoch 0
   5.538369  b3 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   5.538369  b3 (follower) orders.placed-0: hw 2 → 3
   5.538500  b2 copies 3 of orders.placed-0: leo 4, hw 3, epoch 0
   5.538500  b2 (follower) orders.placed-0: hw 2 → 3
   5.538622  b1 hears that b3 is at 4 of orders.placed-0 (knew 3)
   5.538918  b1 hears that b2 is at 4 of orders.placed-0 (knew 3)
   5.538918  b1 (leader) orders.placed-0: hw 3 → 4
   5.538918  b1 answers the produce of order-service to orders.placed-0: NONE
   5.539217  order-service is told: 1 record acknowledged, from 3 of orders.placed-0
   5.539217    -- The application resends k1, and now it is in the log twice.
   6.038825  b3 (follower) orders.placed-0: hw 3 → 4
   6.039252  b2 (follower) orders.placed-0: hw 3 → 4
   6.039252    -- The first attempt at k1 failed, but it was stored anyway.
