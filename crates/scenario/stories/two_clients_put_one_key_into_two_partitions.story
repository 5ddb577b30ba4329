# The Java producer hashes keys with murmur2, while librdkafka uses CRC-32, so records with the same key can end up in different partitions.
# Source: BuiltInPartitioner.partitionForKey; rd_kafka_msg_partitioner_consistent_random of librdkafka.
cluster brokers=2
topic orders assignment=1,2/2,1
producer java-app
producer python-app client=librdkafka
producer python-fixed client=librdkafka partitioner=murmur2_random
settle
begin
say start "The producer chooses a partition by hashing the key." "This topic has two partitions. Each producer will send one record with the key “ann”."
focus orders-0
run 20ms
produce orders key=ann value=ordered from=java-app
run until java-app acknowledged=1
say java "The Java producer puts the key “ann” in partition 0." "It uses murmur2 to hash the key."
focus orders-0@0 java-app
expect orders-0@0 key=ann producer=java-app
run 20ms
produce orders key=ann value=paid from=python-app
run until python-app acknowledged=1
say apart "The librdkafka client puts the key “ann” in partition 1." "It uses CRC-32 by default. Kafka only guarantees order within a partition, so a consumer might read this record before the earlier one."
focus orders-1@0 python-app
expect orders-1@0 key=ann producer=python-app
run 20ms
produce orders key=ann value=shipped from=python-fixed
run until python-fixed acknowledged=1
say end "With partitioner=murmur2_random, librdkafka matches Java." "The python-fixed producer has that setting, and it chose partition 0. Records that have already been written stay where they are."
focus orders-0@1 python-fixed
expect orders-0@1 key=ann producer=python-fixed
run 20ms
---
   0.000000    -- The producer chooses a partition by hashing the key.
   0.000357  b2 hears that b1 is at 0 of orders-1 (knew -1)
   0.000418  b1 hears that b2 is at 0 of orders-0 (knew -1)
   0.020000  > produce orders key=ann value=ordered from=java-app
   0.202397  java-app sends 1 record of orders-0 to b1
   0.202771  b1 appends 0 of orders-0: leo 1, hw 0, epoch 0
   0.203105  b2 copies 0 of orders-0: leo 1, hw 0, epoch 0
   0.203523  b1 hears that b2 is at 1 of orders-0 (knew 0)
   0.203523  b1 (leader) orders-0: hw 0 → 1
   0.203523  b1 answers the produce of java-app to orders-0: NONE
   0.203822  java-app is told: 1 record acknowledged, from 0 of orders-0
   0.203822    -- The Java producer puts the key “ann” in partition 0.
   0.223822  > produce orders key=ann value=paid from=python-app
   0.229452  python-app sends 1 record of orders-1 to b2
   0.229802  b2 appends 0 of orders-1: leo 1, hw 0, epoch 0
   0.230136  b1 copies 0 of orders-1: leo 1, hw 0, epoch 0
   0.230525  b2 hears that b1 is at 1 of orders-1 (knew 0)
   0.230525  b2 (leader) orders-1: hw 0 → 1
   0.230525  b2 answers the produce of python-app to orders-1: NONE
   0.230805  python-app is told: 1 record acknowledged, from 0 of orders-1
   0.230805    -- The librdkafka client puts the key “ann” in partition 1.
   0.250805  > produce orders key=ann value=shipped from=python-fixed
   0.255805  python-fixed sends 1 record of orders-0 to b1
   0.256146  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   0.256480  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   0.256480  b2 (follower) orders-0: hw 0 → 1
   0.256898  b1 hears that b2 is at 2 of orders-0 (knew 1)
   0.256898  b1 (leader) orders-0: hw 1 → 2
   0.256898  b1 answers the produce of python-fixed to orders-0: NONE
   0.257171  python-fixed is told: 1 record acknowledged, from 1 of orders-0
   0.257171    -- With partitioner=murmur2_random, librdkafka matches Java.
