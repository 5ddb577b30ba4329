# When the ISR is smaller than min.insync.replicas, acks=all writes are rejected before the append. Writes with acks=1 succeed, but stay invisible to consumers.
# Source: Partition.appendRecordsToLeader, maybeIncrementLeaderHW; KIP-966.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer careful retries=0
produce orders.placed warm-up from=careful
settle
cut b2-b1
cut b3-b1
produce orders.placed k1 acks=1
run until b1.orders.placed-0 isr=1 max=60s
run 1s
begin
say start "The ISR has shrunk to just the leader." "Both followers were cut off, leaving the ISR below min.insync.replicas (2). They still have every committed record, so they are eligible leader replicas (ELR)."
focus orders.placed-0
expect orders.placed-0 leo=2 hw=1 isr=1 elr=2,3 leader=1 epoch=0
run 20ms
produce orders.placed k2 from=careful
run until careful failed=1
say refused "With acks=all, k2 is rejected and nothing is written." "The leader checks the ISR size before appending and responds with NOT_ENOUGH_REPLICAS. Since k2 isn't in any log, it is safe to retry."
focus orders.placed-0 careful
expect careful error=NOT_ENOUGH_REPLICAS acknowledged=1
expect b1.orders.placed-0 leo=2
request produce b1 orders.placed-0 value=raw acks=all
run until answer error=NOT_ENOUGH_REPLICAS
expect answer base-offset=-1
expect b1.orders.placed-0 leo=2
run 20ms
produce orders.placed k3 acks=1
run until producer acknowledged=2
say accepted "With acks=1, k3 is acknowledged but not committed." "Only acks=all writes, such as k2 and the admin tool's A, are rejected. With the ISR too small, the high watermark stays at 1, so consumers can't read k3."
focus orders.placed-0@2 producer
expect b1.orders.placed-0 leo=3 hw=1
run 20ms
heal all
run until orders.placed-0 isr=1,2,3 max=60s
settle
say back "The ISR is back to full size, and the high watermark advances." "Records k1 and k3 are now committed, in the order they were written."
focus orders.placed-0@1 orders.placed-0@2
show for 10ms
expect orders.placed-0 leo=3 hw=3 isr=1,2,3 elr=
run 20ms
---
   0.000000    -- The ISR has shrunk to just the leader.
   0.020000  > produce orders.placed k2 from=careful
   0.025000  careful sends 1 record of orders.placed-0 to b1
   0.025374  b1 answers the produce of careful to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.025673  careful is told: 1 record to orders.placed-0 failed, NOT_ENOUGH_REPLICAS
   0.025673    -- With acks=all, k2 is rejected and nothing is written.
   0.025673  > request produce b1 orders.placed-0 value=raw acks=all
   0.025673  admin sends 1 record of orders.placed-0 to b1
   0.025992  b1 answers the produce of admin to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.026247  admin has the answer to Produce
   0.046247  > produce orders.placed k3 acks=1
   0.051247  producer sends 1 record of orders.placed-0 to b1
   0.051590  b1 appends 2 of orders.placed-0: leo 3, hw 1, epoch 0
   0.051590  b1 answers the produce of producer to orders.placed-0: NONE
   0.051864  producer is told: 1 record acknowledged, from 2 of orders.placed-0
   0.051864    -- With acks=1, k3 is acknowledged but not committed.
   0.071864  > heal all
   0.071864  b1>b2 is whole
   0.071864  b2>b1 is whole
   0.071864  b1>b3 is whole
   0.071864  b3>b1 is whole
   0.509075  b1 asks for isr 1 → 1,3 of orders.placed-0
   0.509278  b3 copies 1..2 of orders.placed-0: leo 3, hw 1, epoch 0
   0.509528  c1 orders.placed-0: isr 1 → 1,3
   0.509528  c1 orders.placed-0: elr 2,3 → none
   0.509531  b1 hears that b3 is at 3 of orders.placed-0 (knew 1)
   0.509890  b1 has isr 1,3 of orders.placed-0
   0.509890  b1 (leader) orders.placed-0: hw 1 → 3
   0.509967  b2 copies 1..2 of orders.placed-0: leo 3, hw 1, epoch 0
   0.510385  b1 hears that b2 is at 3 of orders.placed-0 (knew 1)
   0.510385  b1 asks for isr 1,3 → 1,2,3 of orders.placed-0
   0.510838  c1 orders.placed-0: isr 1,3 → 1,2,3
   1.009734  b3 (follower) orders.placed-0: hw 1 → 3
   1.010719  b2 (follower) orders.placed-0: hw 1 → 3
   1.010719    -- The ISR is back to full size, and the high watermark advances.
