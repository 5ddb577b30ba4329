# A follower that can't fetch holds back the high watermark until it is removed from the ISR.
# Source: Partition.maybeShrinkIsr, maybeIncrementLeaderHW. The numbers of recording a_follower_that_lags_leaves_and_returns.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders value=warm-up acks=1
settle                                  # A is on all three: LEO 1, high watermark 1
expect orders-0 leo=1 hw=1 isr=1,2,3 partition-epoch=0
begin                                   # what came before is hidden; time zero is here
say start "Broker 3 can no longer reach the leader." "It still counts as alive, because its heartbeats reach the controller. Its last fetch is parked at the leader, but no new ones can get through."
show for 10ms
focus orders-0 b3
label cut
cut b3-b1
run 20ms
produce orders value=k1 acks=1         # acks=all would wait for broker 3: time-out at 30 s, retry, acked after the shrink
run 1s
say held "Broker 3 holds back the high watermark, so B isn't committed." "Broker 3 is stuck at offset 1 but still in the ISR, so consumers can't read B. The producer has its acknowledgement, as acks=1 only waits for the leader."
focus orders-0@1 b3
ask shrink "Broker 3 is alive, but it is missing one record. What happens next?"
answer wrong "Nothing, since one record behind still counts as in sync" "orders-0 isr=1,2,3" "It would stay in the ISR that long only with a much higher replica.lag.time.max.ms. Membership depends on time, not on the number of records." replace="brokers=3" with="brokers=3 replica.lag.time.max.ms=600000"
answer wrong "The controller gives up on it (fences it) after 9 seconds" "b3 state=fenced" "That would happen if its heartbeats to the controller were cut too." replace="cut b3-b1" with="isolate b3"
answer right "The leader has it removed from the ISR after 30 to 45 seconds" "orders-0 isr=1,2 and b3 state=running and time at=29s..46s" "It hasn't caught up within replica.lag.time.max.ms, which is 30 seconds. The leader checks for that every 15 seconds."
expect b1.orders-0 leo=2 hw=1
expect b2.orders-0 leo=2 leader-knows=2
expect b3.orders-0 leo=1 leader-knows=1
expect orders-0 hw=1 isr=1,2,3
run 28s
say not-yet "Broker 3 is near the lag limit, but still in the ISR." "Lag is measured in time, and broker 3's timer is counting down from 30 s (replica.lag.time.max.ms). The leader checks every 15 s, so removal takes 30 to 45 s."
expect b1.orders-0 hw=1 isr=1,2,3
expect b3 state=running
run until b1.orders-0 isr=1,2 max=60s    # 30 to 45 s: lag limit 30 s, checked every 15 s
# It was last caught up when its parked fetch came in, up to 0.5 s before the cut.
expect time since=cut at=29.5s..45s
reveal
say out "Broker 3 leaves the ISR, and the high watermark advances." "Record B is now committed without broker 3. The leader needed the controller's approval to remove a follower from the ISR."
focus orders-0@1
show for 10ms
expect orders-0 hw=2 isr=1,2 leader=1 epoch=0 partition-epoch=1 elr=
expect b3.orders-0 leo=1 role=follower
expect b3 state=running
run 1s
expect b2.orders-0 hw=2
