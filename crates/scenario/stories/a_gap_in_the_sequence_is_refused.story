# A leader accepts a producer's batches only in sequence order. It rejects a batch that follows a gap or has an old epoch, without writing anything.
# Source: ProducerAppendInfo.checkProducerEpoch, checkSequence; ProducerStateEntry.findDuplicateBatch; KIP-98.
cluster brokers=3
topic orders.placed assignment=1,2,3
run 1s
expect orders.placed-0 leader=1 isr=1,2,3 leo=0
begin
say start "The log is empty, as no producer has written to it yet." "This story sends raw produce requests to broker 1. Each one has a producer ID, a producer epoch and a sequence number."
focus orders.placed-0 sequences
run 20ms
request produce b1 orders.placed-0 value=s{n} count=1 acks=1 producer-id=7 sequence=0 as=first
run until first error=NONE
request produce b1 orders.placed-0 value=s1 acks=1 producer-id=7 sequence=1 as=second
run until second error=NONE
say in-order "Records A and B are accepted as sequence numbers 0 and 1." "Outside a transaction, the leader accepts any starting number from a producer it hasn't seen before. After that, the numbers must be consecutive."
focus orders.placed-0@0 orders.placed-0@1 sequences
show for 10ms
expect orders.placed-0 leo=2
expect orders.placed-0@1 sequence=1 producer-id=7 producer-epoch=0
run 300ms
request produce b1 orders.placed-0 value=s3 acks=1 producer-id=7 sequence=3 as=gap
run until gap error=OUT_OF_ORDER_SEQUENCE_NUMBER
say gap "Record C is rejected as out of order." "It has sequence number 3, but 2 is missing (OUT_OF_ORDER_SEQUENCE_NUMBER). The missing record could still arrive, and it must be written first."
focus orders.placed-0 sequences
expect gap base-offset=-1
expect orders.placed-0 leo=2
run 300ms
request produce b1 orders.placed-0 value=s{n} first=2 count=3 acks=1 producer-id=7 sequence=2 as=three
run until three error=NONE
run 300ms
request produce b1 orders.placed-0 value=s{n} first=2 count=3 acks=1 producer-id=7 sequence=2 as=copy
run until copy error=NONE
say copy "Records G to I are acknowledged, but not written." "They have the same sequence numbers as D to F (2 to 4). The leader treats them as a retry and repeats its original response."
focus orders.placed-0@2 orders.placed-0@3 orders.placed-0@4 sequences
expect copy base-offset=2
expect orders.placed-0 leo=5
run 300ms
request produce b1 orders.placed-0 value=s{n} first=3 count=2 acks=1 producer-id=7 sequence=3 as=part
run until part error=OUT_OF_ORDER_SEQUENCE_NUMBER
say part "Records J and K are rejected as out of order." "They repeat the sequence numbers of E and F (3 and 4), but not D's (2). A retry has to match a whole batch, in this case the outlined records D to F."
focus orders.placed-0@2 orders.placed-0@3 orders.placed-0@4 sequences
expect orders.placed-0 leo=5
run 300ms
request produce b1 orders.placed-0 value=t0 acks=1 producer-id=7 producer-epoch=1 sequence=0 as=new-epoch
run until new-epoch error=NONE
request produce b1 orders.placed-0 value=s5 acks=1 producer-id=7 sequence=5 as=old-epoch
run until old-epoch error=INVALID_PRODUCER_EPOCH
say epochs "Record L restarts the sequence at 0, and M is rejected." "The sequence can drop from 4 to 0 only in a new producer epoch. M continues the old epoch with number 5, so it fails with INVALID_PRODUCER_EPOCH."
focus orders.placed-0@5 sequences
expect orders.placed-0 leo=6
expect orders.placed-0@5 value=t0 producer-epoch=1 sequence=0
settle
say end "The log has six records, numbered 0 to 4 and then 0." "L has sequence number 0 because each producer epoch starts a new sequence. The rejected records and the retry (G to I) left no trace in the log."
focus orders.placed-0@0 orders.placed-0@5 sequences
show for 10ms
run 20ms
---
   0.000000    -- The log is empty, as no producer has written to it yet.
   0.020000  > request produce b1 orders.placed-0 value=s{n} count=1 acks=1 producer-id=7 sequence=0 as=first
   0.020000  admin sends 1 record of orders.placed-0 to b1
   0.020319  b1 appends 0 of orders.placed-0: leo 1, hw 0, epoch 0
   0.020319  b1 answers the produce of admin to orders.placed-0: NONE
   0.020522  b3 copies 0 of orders.placed-0: leo 1, hw 0, epoch 0
   0.020574  admin has the answer to Produce
   0.020574  > request produce b1 orders.placed-0 value=s1 acks=1 producer-id=7 sequence=1 as=second
   0.020574  admin sends 1 record of orders.placed-0 to b1
   0.020653  b2 copies 0 of orders.placed-0: leo 1, hw 0, epoch 0
   0.020775  b1 hears that b3 is at 1 of orders.placed-0 (knew 0)
   0.020893  b1 appends 1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.020893  b1 answers the produce of admin to orders.placed-0: NONE
   0.021071  b1 hears that b2 is at 1 of orders.placed-0 (knew 0)
   0.021071  b1 (leader) orders.placed-0: hw 0 → 1
   0.021096  b3 copies 1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.021148  admin has the answer to Produce
   0.021148    -- Records A and B are accepted as sequence numbers 0 and 1.
   0.021349  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.021405  b2 copies 1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.021823  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.021823  b1 (leader) orders.placed-0: hw 1 → 2
   0.321148  > request produce b1 orders.placed-0 value=s3 acks=1 producer-id=7 sequence=3 as=gap
   0.321148  admin sends 1 record of orders.placed-0 to b1
   0.321467  b1 answers the produce of admin to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   0.321722  admin has the answer to Produce
   0.321722    -- Record C is rejected as out of order.
   0.521552  b3 (follower) orders.placed-0: hw 0 → 2
   0.522157  b2 (follower) orders.placed-0: hw 0 → 2
   0.621722  > request produce b1 orders.placed-0 value=s{n} first=2 count=3 acks=1 producer-id=7 sequence=2 as=three
   0.621722  admin sends 3 records of orders.placed-0 to b1
   0.622041  b1 appends 2..4 of orders.placed-0: leo 5, hw 2, epoch 0
   0.622041  b1 answers the produce of admin to orders.placed-0: NONE
   0.622244  b3 copies 2..4 of orders.placed-0: leo 5, hw 2, epoch 0
   0.622296  admin has the answer to Produce
   0.622375  b2 copies 2..4 of orders.placed-0: leo 5, hw 2, epoch 0
   0.622497  b1 hears that b3 is at 5 of orders.placed-0 (knew 2)
   0.622793  b1 hears that b2 is at 5 of orders.placed-0 (knew 2)
   0.622793  b1 (leader) orders.placed-0: hw 2 → 5
   0.922296  > request produce b1 orders.placed-0 value=s{n} first=2 count=3 acks=1 producer-id=7 sequence=2 as=copy
   0.922296  admin sends 3 records of orders.placed-0 to b1
   0.922615  b1 has 2..4 of producer 7, epoch 0, already: at 2 of orders.placed-0
   0.922615  b1 answers the produce of admin to orders.placed-0: NONE
   0.922870  admin has the answer to Produce
   0.922870    -- Records G to I are acknowledged, but not written.
   1.122700  b3 (follower) orders.placed-0: hw 2 → 5
   1.123127  b2 (follower) orders.placed-0: hw 2 → 5
   1.222870  > request produce b1 orders.placed-0 value=s{n} first=3 count=2 acks=1 producer-id=7 sequence=3 as=part
   1.222870  admin sends 2 records of orders.placed-0 to b1
   1.223189  b1 answers the produce of admin to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
   1.223444  admin has the answer to Produce
   1.223444    -- Records J and K are rejected as out of order.
   1.523444  > request produce b1 orders.placed-0 value=t0 acks=1 producer-id=7 producer-epoch=1 sequence=0 as=new-epoch
   1.523444  admin sends 1 record of orders.placed-0 to b1
   1.523763  b1 appends 5 of orders.placed-0: leo 6, hw 5, epoch 0
   1.523763  b1 answers the produce of admin to orders.placed-0: NONE
   1.523966  b3 copies 5 of orders.placed-0: leo 6, hw 5, epoch 0
   1.524018  admin has the answer to Produce
   1.524018  > request produce b1 orders.placed-0 value=s5 acks=1 producer-id=7 sequence=5 as=old-epoch
   1.524018  admin sends 1 record of orders.placed-0 to b1
   1.524097  b2 copies 5 of orders.placed-0: leo 6, hw 5, epoch 0
   1.524219  b1 hears that b3 is at 6 of orders.placed-0 (knew 5)
   1.524337  b1 answers the produce of admin to orders.placed-0: INVALID_PRODUCER_EPOCH
   1.524515  b1 hears that b2 is at 6 of orders.placed-0 (knew 5)
   1.524515  b1 (leader) orders.placed-0: hw 5 → 6
   1.524592  admin has the answer to Produce
   1.524592    -- Record L restarts the sequence at 0, and M is rejected.
   2.024422  b3 (follower) orders.placed-0: hw 5 → 6
   2.024849  b2 (follower) orders.placed-0: hw 5 → 6
   2.024849    -- The log has six records, numbered 0 to 4 and then 0.
