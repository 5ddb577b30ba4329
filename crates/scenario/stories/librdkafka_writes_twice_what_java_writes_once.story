# The librdkafka producer isn't idempotent by default, so a failover that is harmless to the Java producer makes it write a record twice.
# Source: rd_kafka_handle_Produce_error and CONFIGURATION.md of librdkafka; UnifiedLog.analyzeAndValidateProducerState.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer java-app
producer python-app client=librdkafka
produce orders j0 from=java-app
settle
produce orders p0 from=python-app
settle
run 700ms
begin
say start "Two producers are running with their default settings." "Like many Python, .NET and Go clients, python-app is built on librdkafka. Both producers use acks=all, but only the Java one adds sequence numbers."
focus orders-0 sequences
expect java-app producer-id=0
run 20ms
hold b1>b3:fetch
produce orders j1 from=java-app
run 2ms
produce orders p1 from=python-app
run until b2.orders-0 leo=4
say copied "Broker 2 has j1 and p1, but both producers are still waiting." "Broker 3 hasn't received the records yet, so broker 1 can't acknowledge them."
focus orders-0@2 orders-0@3
expect java-app acknowledged=1
expect python-app acknowledged=1
run 20ms
crash b1
release all
say crash "Broker 1 crashes before it can respond." "Neither producer knows whether its record was stored, so both will retry with the next leader."
focus b1
run until orders-0 leader=2 max=20s
run until java-app acknowledged=2
run until python-app acknowledged=2
say twice "The log has one copy of j1, but two of p1." "Broker 2 recognised j1 by its sequence number. Since p1 doesn't have one, its retry was appended as a new record."
focus orders-0@3 orders-0@4 sequences
expect orders-0@3 key=p1
expect orders-0@4 key=p1
expect java-app duplicated=0 failed=0
expect python-app duplicated=1 failed=0
run 600ms
say end "Neither application saw an error." "With enable.idempotence=true, p1 would have been stored only once. The catch is that python-app must then recreate its producer after a fatal error."
focus orders-0@4 python-app
run 20ms
---
   0.000000    -- Two producers are running with their default settings.
   0.020000  > hold b1>b3:fetch
   0.020000  b1>b3:fetch is held
   0.020000  > produce orders j1 from=java-app
   0.022000  > produce orders p1 from=python-app
   0.025000  java-app sends 1 record of orders-0 to b1
   0.025374  b1 appends 2 of orders-0: leo 3, hw 2, epoch 0
   0.025708  b2 copies 2 of orders-0: leo 3, hw 2, epoch 0
   0.026126  b1 hears that b2 is at 3 of orders-0 (knew 2)
   0.027000  python-app sends 1 record of orders-0 to b1
   0.027343  b1 appends 3 of orders-0: leo 4, hw 2, epoch 0
   0.027677  b2 copies 3 of orders-0: leo 4, hw 2, epoch 0
   0.027677    -- Broker 2 has j1 and p1, but both producers are still waiting.
   0.028095  b1 hears that b2 is at 4 of orders-0 (knew 3)
   0.047677  > crash b1
   0.047677  b1 crashes
   0.047677  > release all
   0.047677  b1>b3:fetch is whole
   0.047677    -- Broker 1 crashes before it can respond.
   8.300264  c1 orders-0: isr 1,2,3 → 2,3
   8.300264  c1 orders-0: leader b1 → b2 in epoch 1, partition epoch 1
   8.300264  c1 fences b1
   8.300597  b3 is follower of orders-0 in epoch 1: leo 2, hw 2
   8.300644  b2 is leader of orders-0 in epoch 1: leo 4, hw 2
   8.300958  b2 hears that b3 is at 2 of orders-0 (knew -1)
   8.301247  b3 copies 2..3 of orders-0: leo 4, hw 2, epoch 0
   8.301608  b2 hears that b3 is at 4 of orders-0 (knew 2)
   8.301608  b2 (leader) orders-0: hw 2 → 4
   8.328264  java-app sends 1 record of orders-0 to b2
   8.328535  b2 has 1 of producer 0, epoch 0, already: at 2 of orders-0
   8.328535  b2 answers the produce of java-app to orders-0: NONE
   8.328752  java-app is told: 1 record acknowledged, from 2 of orders-0
   8.801897  b3 (follower) orders-0: hw 2 → 4
   8.918690  python-app sends 1 record of orders-0 to b2
   8.919040  b2 appends 4 of orders-0: leo 5, hw 4, epoch 1
   8.919329  b3 copies 4 of orders-0: leo 5, hw 4, epoch 1
   8.919690  b2 hears that b3 is at 5 of orders-0 (knew 4)
   8.919690  b2 (leader) orders-0: hw 4 → 5
   8.919690  b2 answers the produce of python-app to orders-0: NONE
   8.919970  python-app is told: 1 record acknowledged, from 4 of orders-0
   8.919970    -- The log has one copy of j1, but two of p1.
   9.419979  b3 (follower) orders-0: hw 4 → 5
   9.519970    -- Neither application saw an error.
