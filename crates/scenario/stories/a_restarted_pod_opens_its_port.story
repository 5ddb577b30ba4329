# A restarted broker accepts connections long before it has caught up. A readiness probe that only checks the port lets the next broker stop too early.
# Source: BrokerServer.startup (enableRequestProcessing); Partition.maybeExpandIsr; Partition.appendRecordsToLeader.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop linger.ms=0
produce orders o0 size=1MB from=shop
settle
bandwidth b3 400KB/s only=network
run 6s
begin
say start "Three brokers are running, and all of them are in sync." "Kubernetes will restart their pods one at a time, moving on as soon as the previous pod has opened its port."
focus orders-0
run 20ms
stop b3
run until b3 state=down
produce orders o{n} first=1 count=6 size=1MB from=shop
run until shop acknowledged=7
say away "Six records are written while broker 3 is down." "Each record is 1 MB. Two replicas are in sync, which is just enough to satisfy min.insync.replicas."
focus orders-0 b3
expect orders-0 isr=1,2
run 10s
start b3
run until b3 state=running
say ready "Broker 3 is running again, but it is far behind." "Here, Kubernetes considers a pod ready as soon as its port is open. At 400 KB per second, broker 3 will be out of sync for about 15 more seconds."
focus orders-0 b3 isr
show for 1s
expect b3.orders-0 backlog=6MB..6.001MB
run 2s
stop b2
run until b2 state=down
say next "Broker 2 is stopped next, leaving only one replica in sync." "Brokers 1 and 3 are running, so Kubernetes thinks all is well. But broker 3 is still six records behind."
focus orders-0 b2 b3 isr
expect b1.orders-0 isr=1
expect b3 state=running
run 100ms
produce orders o7 from=shop
run 3s
say refused "Record o7 is rejected, and the producer keeps retrying." "Writes need two in-sync replicas, and broker 3 is still catching up."
focus orders-0 b3 shop
expect orders-0 leo=7 isr=1
run until shop acknowledged=8
say end "Broker 3 has caught up, and o7 is finally written." "An open port tells you nothing about the state of the replicas. Restart the next broker only when no partition is under-replicated."
focus orders-0@7 b3 shop
expect orders-0 isr=1,3
expect shop latency=10s..16s
run 20ms
---
   0.000000    -- Three brokers are running, and all of them are in sync.
   0.020000  > stop b3
   0.020416  c1 orders-0: isr 1,2,3 → 1,2
   0.020416  c1 fences b3
   0.020749  b3 stops
   0.020749  > produce orders o{n} first=1 count=6 size=1MB from=shop
   0.020749  shop sends 1 record of orders-0 to b1
   0.020749  shop sends 1 record of orders-0 to b1
   0.020749  shop sends 1 record of orders-0 to b1
   0.020749  shop sends 1 record of orders-0 to b1
   0.020749  shop sends 1 record of orders-0 to b1
   0.021123  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   0.021457  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   0.021875  b1 hears that b2 is at 2 of orders-0 (knew 1)
   0.021875  b1 (leader) orders-0: hw 1 → 2
   0.021875  b1 answers the produce of shop to orders-0: NONE
   0.021950  b1 appends 2 of orders-0: leo 3, hw 2, epoch 0
   0.022174  shop sends 1 record of orders-0 to b1
   0.022174  shop is told: 1 record acknowledged, from 1 of orders-0
   0.022284  b2 copies 2 of orders-0: leo 3, hw 2, epoch 0
   0.022284  b2 (follower) orders-0: hw 1 → 2
   0.022702  b1 hears that b2 is at 3 of orders-0 (knew 2)
   0.022702  b1 (leader) orders-0: hw 2 → 3
   0.022702  b1 answers the produce of shop to orders-0: NONE
   0.022777  b1 appends 3 of orders-0: leo 4, hw 3, epoch 0
   0.023001  shop is told: 1 record acknowledged, from 2 of orders-0
   0.023111  b2 copies 3 of orders-0: leo 4, hw 3, epoch 0
   0.023111  b2 (follower) orders-0: hw 2 → 3
   0.023529  b1 hears that b2 is at 4 of orders-0 (knew 3)
   0.023529  b1 (leader) orders-0: hw 3 → 4
   0.023529  b1 answers the produce of shop to orders-0: NONE
   0.023604  b1 appends 4 of orders-0: leo 5, hw 4, epoch 0
   0.023828  shop is told: 1 record acknowledged, from 3 of orders-0
   0.023938  b2 copies 4 of orders-0: leo 5, hw 4, epoch 0
   0.023938  b2 (follower) orders-0: hw 3 → 4
   0.024356  b1 hears that b2 is at 5 of orders-0 (knew 4)
   0.024356  b1 (leader) orders-0: hw 4 → 5
   0.024356  b1 answers the produce of shop to orders-0: NONE
   0.024431  b1 appends 5 of orders-0: leo 6, hw 5, epoch 0
   0.024655  shop is told: 1 record acknowledged, from 4 of orders-0
   0.024765  b2 copies 5 of orders-0: leo 6, hw 5, epoch 0
   0.024765  b2 (follower) orders-0: hw 4 → 5
   0.025183  b1 hears that b2 is at 6 of orders-0 (knew 5)
   0.025183  b1 (leader) orders-0: hw 5 → 6
   0.025183  b1 answers the produce of shop to orders-0: NONE
   0.025258  b1 appends 6 of orders-0: leo 7, hw 6, epoch 0
   0.025482  shop is told: 1 record acknowledged, from 5 of orders-0
   0.025592  b2 copies 6 of orders-0: leo 7, hw 6, epoch 0
   0.025592  b2 (follower) orders-0: hw 5 → 6
   0.026010  b1 hears that b2 is at 7 of orders-0 (knew 6)
   0.026010  b1 (leader) orders-0: hw 6 → 7
   0.026010  b1 answers the produce of shop to orders-0: NONE
   0.026309  shop is told: 1 record acknowledged, from 6 of orders-0
   0.026309    -- Six records are written while broker 3 is down.
   0.526344  b2 (follower) orders-0: hw 6 → 7
   9.131693  c1 fences b3
  10.026309  > start b3
  10.026309  b3 starts
  10.026725  c1 registers b3, broker epoch 17
  10.027058  b3 is follower of orders-0 in epoch 0: leo 1, hw 1
  10.027058  b3 (follower) orders-0: hw 0 → 1
  10.038972  c1 unfences b3
  10.038972    -- Broker 3 is running again, but it is far behind.
  12.038972  > stop b2
  12.039447  c1 orders-0: isr 1,2 → 1
  12.039447  c1 orders-0: elr none → 2
  12.039447  c1 fences b2
  12.039827  b2 stops
  12.039827    -- Broker 2 is stopped next, leaving only one replica in sync.
  12.139827  > produce orders o7 from=shop
  12.139827  shop sends 1 record of orders-0 to b1
  12.140201  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  12.225224  shop sends 1 record of orders-0 to b1
  12.225598  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  12.432715  shop sends 1 record of orders-0 to b1
  12.433089  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  12.648954  b3 copies 1 of orders-0: leo 2, hw 2, epoch 0
  12.648954  b3 (follower) orders-0: hw 1 → 2
  12.649207  b1 hears that b3 is at 2 of orders-0 (knew 1)
  12.839320  shop sends 1 record of orders-0 to b1
  12.839694  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  13.666641  shop sends 1 record of orders-0 to b1
  13.667015  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  14.536956  shop sends 1 record of orders-0 to b1
  14.537330  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  15.139827    -- Record o7 is rejected, and the producer keeps retrying.
  15.270850  b3 copies 2 of orders-0: leo 3, hw 3, epoch 0
  15.270850  b3 (follower) orders-0: hw 2 → 3
  15.271103  b1 hears that b3 is at 3 of orders-0 (knew 2)
  15.490358  shop sends 1 record of orders-0 to b1
  15.490732  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  16.380343  shop sends 1 record of orders-0 to b1
  16.380717  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  17.240000  shop sends 1 record of orders-0 to b1
  17.240374  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  17.892746  b3 copies 3 of orders-0: leo 4, hw 4, epoch 0
  17.892746  b3 (follower) orders-0: hw 3 → 4
  17.892999  b1 hears that b3 is at 4 of orders-0 (knew 3)
  18.090810  shop sends 1 record of orders-0 to b1
  18.091184  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  18.923604  shop sends 1 record of orders-0 to b1
  18.923978  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  19.745866  shop sends 1 record of orders-0 to b1
  19.746240  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  20.514642  b3 copies 4 of orders-0: leo 5, hw 5, epoch 0
  20.514642  b3 (follower) orders-0: hw 4 → 5
  20.514895  b1 hears that b3 is at 5 of orders-0 (knew 4)
  20.729790  shop sends 1 record of orders-0 to b1
  20.730164  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  21.516693  c1 fences b2
  21.683407  shop sends 1 record of orders-0 to b1
  21.683781  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  22.615464  shop sends 1 record of orders-0 to b1
  22.615838  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  23.136538  b3 copies 5 of orders-0: leo 6, hw 6, epoch 0
  23.136538  b3 (follower) orders-0: hw 5 → 6
  23.136791  b1 hears that b3 is at 6 of orders-0 (knew 5)
  23.587350  shop sends 1 record of orders-0 to b1
  23.587724  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  24.550451  shop sends 1 record of orders-0 to b1
  24.550825  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  25.454258  shop sends 1 record of orders-0 to b1
  25.454632  b1 answers the produce of shop to orders-0: NOT_ENOUGH_REPLICAS
  25.637204  b3 copies 6 of orders-0: leo 7, hw 7, epoch 0
  25.637204  b3 (follower) orders-0: hw 6 → 7
  25.637457  b1 hears that b3 is at 7 of orders-0 (knew 6)
  25.637457  b1 asks for isr 1 → 1,3 of orders-0
  25.637910  c1 orders-0: isr 1 → 1,3
  25.637910  c1 orders-0: elr 2 → none
  26.272923  shop sends 1 record of orders-0 to b1
  26.273297  b1 appends 7 of orders-0: leo 8, hw 7, epoch 0
  26.273715  b3 copies 7 of orders-0: leo 8, hw 7, epoch 0
  26.273968  b1 hears that b3 is at 8 of orders-0 (knew 7)
  26.273968  b1 (leader) orders-0: hw 7 → 8
  26.273968  b1 answers the produce of shop to orders-0: NONE
  26.274267  shop is told: 1 record acknowledged, from 7 of orders-0
  26.274267    -- Broker 3 has caught up, and o7 is finally written.
