# A throttle limits all that a new replica copies, new records too. If producers write more than that, the move never ends.
# Source: ReplicaManager.shouldLeaderThrottle; ReplicaFetcherThread.shouldFollowerThrottle; ReassignPartitionsCommand; KIP-73.
cluster brokers=2
topic clicks assignment=1
producer web linger.ms=0
produce clicks c{n} count=3 size=1MB from=web
settle
bandwidth b2 4MB/s only=network
begin
say start "Broker 1 has three records of 1 MB each." "The partition is about to move to broker 2, whose network carries 4 MB a second. The producer goes on writing one such record a second."
focus clicks-0 b2 web
run 20ms
reassign clicks-0 replicas=2 throttle=500KB/s
produce clicks c{n} first=3 count=40 size=1MB rate=1 from=web
say moving "The move begins, with a throttle of 500 KB a second." "Broker 2 takes over once it has caught up. Watch the distance between the two logs."
focus clicks-0 b2
show until b2.clicks-0 leo=1
expect clicks-0 reassigning=true adding=2
expect b2 follower-throttle=500KB
ask when "The producer writes 1 MB a second. When does the move end?"
answer wrong "After 6 seconds: 3 MB at 500 KB/s" "clicks-0 reassigning=false" "It would if nothing were written meanwhile." replace="count=40 size=1MB" with="count=1 size=1B"
answer wrong "Kafka gives up and cancels it" "clicks-0 replicas=1" "A reassignment has no time-out. Only an operator can cancel it."
answer right "Not while the producer keeps writing" "clicks-0 reassigning=true and b2.clicks-0 backlog=8MB.." "New records arrive faster than the throttle lets broker 2 copy them."
run 6500ms
say behind "Broker 2 is copying, and yet it falls behind." "It gets one record every two seconds, while the leader gets two. The throttle counts the new records too."
focus clicks-0 b2
expect b2.clicks-0 leo=3..4 backlog=6MB..7.1MB
run 6s
reveal
reassign verify clicks-0=2 preserve-throttles=true
say never "At this rate the move never ends." "Nothing fails, and the tool only reports that it is still in progress. The throttle has to be above the rate of writes."
focus clicks-0 b2
expect printed-line "Reassignment of partition clicks-0 is still in progress."
expect b2.clicks-0 leo=6..7 backlog=9MB..10.1MB
run 20ms
reassign clicks-0 replicas=2 throttle=3MB/s
say raised "The throttle is raised to 3 MB a second." "The same reassignment is submitted again with the new rate. Broker 2 now copies faster than the producer writes."
focus clicks-0 b2
show until b2.clicks-0 backlog=0..4.1MB
expect b2 follower-throttle=3MB
run until clicks-0 leader=2 max=15s
rate web 0
say done "Broker 2 has caught up, and leads." "The move is complete, but the throttle is still set. It would also slow the next replica that has to catch up."
focus clicks-0 b2
show until b2.clicks-0 role=leader
expect clicks-0 replicas=2 reassigning=false
expect b2 follower-throttle=3MB
run 1s
reassign verify clicks-0=2
say cleared "Verifying the finished move removes the throttle." "That is kafka-reassign-partitions --verify. Kafka never removes a throttle by itself."
focus clicks-0 b2
show for 10ms
expect b1 leader-throttle=none
expect b2 follower-throttle=none
run 20ms
---
   0.000000    -- Broker 1 has three records of 1 MB each.
   0.020000  > reassign clicks-0 replicas=2 throttle=500KB/s
   0.020461  c1 sets leader.replication.throttled.replicas=0:1
   0.020461  c1 sets follower.replication.throttled.replicas=0:2
   0.020830  admin has the answer to IncrementalAlterConfigs
   0.021613  c1 sets the leader throttle of b1: 500KB/s
   0.021613  c1 sets the follower throttle of b1: 500KB/s
   0.022230  admin has the answer to IncrementalAlterConfigs
   0.023196  c1 sets the leader throttle of b2: 500KB/s
   0.023196  c1 sets the follower throttle of b2: 500KB/s
   0.023779  admin has the answer to IncrementalAlterConfigs
   0.024512  c1 clicks-0: replicas 1 → 2,1
   0.024881  admin has the answer to AlterPartitionReassignments
   0.024892  b2 is follower of clicks-0 in epoch 0: leo 0, hw 0
   0.024892  > produce clicks c{n} first=3 count=40 size=1MB rate=1 from=web
   0.024892  web sends 1 record of clicks-0 to b1
   0.024892    -- The move begins, with a throttle of 500 KB a second.
   0.025266  b1 appends 3 of clicks-0: leo 4, hw 4, epoch 0
   0.025266  b1 (leader) clicks-0: hw 3 → 4
   0.025266  b1 answers the produce of web to clicks-0: NONE
   0.025310  b1 hears that b2 is at 0 of clicks-0 (knew -1)
   0.025565  web is told: 1 record acknowledged, from 3 of clicks-0
   0.287788  b2 copies 0 of clicks-0: leo 1, hw 1, epoch 0
   0.287788  b2 (follower) clicks-0: hw 0 → 1
   1.024892  web sends 1 record of clicks-0 to b1
   1.025266  b1 appends 4 of clicks-0: leo 5, hw 5, epoch 0
   1.025266  b1 (leader) clicks-0: hw 4 → 5
   1.025266  b1 answers the produce of web to clicks-0: NONE
   1.025565  web is told: 1 record acknowledged, from 4 of clicks-0
   2.024892  web sends 1 record of clicks-0 to b1
   2.025266  b1 appends 5 of clicks-0: leo 6, hw 6, epoch 0
   2.025266  b1 (leader) clicks-0: hw 5 → 6
   2.025266  b1 answers the produce of web to clicks-0: NONE
   2.025565  web is told: 1 record acknowledged, from 5 of clicks-0
   2.288206  b1 hears that b2 is at 1 of clicks-0 (knew 0)
   2.550684  b2 copies 1 of clicks-0: leo 2, hw 2, epoch 0
   2.550684  b2 (follower) clicks-0: hw 1 → 2
   3.024892  web sends 1 record of clicks-0 to b1
   3.025266  b1 appends 6 of clicks-0: leo 7, hw 7, epoch 0
   3.025266  b1 (leader) clicks-0: hw 6 → 7
   3.025266  b1 answers the produce of web to clicks-0: NONE
   3.025565  web is told: 1 record acknowledged, from 6 of clicks-0
   4.024892  web sends 1 record of clicks-0 to b1
   4.025266  b1 appends 7 of clicks-0: leo 8, hw 8, epoch 0
   4.025266  b1 (leader) clicks-0: hw 7 → 8
   4.025266  b1 answers the produce of web to clicks-0: NONE
   4.025565  web is told: 1 record acknowledged, from 7 of clicks-0
   4.551102  b1 hears that b2 is at 2 of clicks-0 (knew 1)
   4.813580  b2 copies 2 of clicks-0: leo 3, hw 3, epoch 0
   4.813580  b2 (follower) clicks-0: hw 2 → 3
   5.024892  web sends 1 record of clicks-0 to b1
   5.025266  b1 appends 8 of clicks-0: leo 9, hw 9, epoch 0
   5.025266  b1 (leader) clicks-0: hw 8 → 9
   5.025266  b1 answers the produce of web to clicks-0: NONE
   5.025565  web is told: 1 record acknowledged, from 8 of clicks-0
   6.024892  web sends 1 record of clicks-0 to b1
   6.025266  b1 appends 9 of clicks-0: leo 10, hw 10, epoch 0
   6.025266  b1 (leader) clicks-0: hw 9 → 10
   6.025266  b1 answers the produce of web to clicks-0: NONE
   6.025565  web is told: 1 record acknowledged, from 9 of clicks-0
   6.524892    -- Broker 2 is copying, and yet it falls behind.
   6.813998  b1 hears that b2 is at 3 of clicks-0 (knew 2)
   7.024892  web sends 1 record of clicks-0 to b1
   7.025266  b1 appends 10 of clicks-0: leo 11, hw 11, epoch 0
   7.025266  b1 (leader) clicks-0: hw 10 → 11
   7.025266  b1 answers the produce of web to clicks-0: NONE
   7.025565  web is told: 1 record acknowledged, from 10 of clicks-0
   7.076476  b2 copies 3 of clicks-0: leo 4, hw 4, epoch 0
   7.076476  b2 (follower) clicks-0: hw 3 → 4
   8.024892  web sends 1 record of clicks-0 to b1
   8.025266  b1 appends 11 of clicks-0: leo 12, hw 12, epoch 0
   8.025266  b1 (leader) clicks-0: hw 11 → 12
   8.025266  b1 answers the produce of web to clicks-0: NONE
   8.025565  web is told: 1 record acknowledged, from 11 of clicks-0
   9.024892  web sends 1 record of clicks-0 to b1
   9.025266  b1 appends 12 of clicks-0: leo 13, hw 13, epoch 0
   9.025266  b1 (leader) clicks-0: hw 12 → 13
   9.025266  b1 answers the produce of web to clicks-0: NONE
   9.025565  web is told: 1 record acknowledged, from 12 of clicks-0
   9.076894  b1 hears that b2 is at 4 of clicks-0 (knew 3)
   9.339372  b2 copies 4 of clicks-0: leo 5, hw 5, epoch 0
   9.339372  b2 (follower) clicks-0: hw 4 → 5
  10.024892  web sends 1 record of clicks-0 to b1
  10.025266  b1 appends 13 of clicks-0: leo 14, hw 14, epoch 0
  10.025266  b1 (leader) clicks-0: hw 13 → 14
  10.025266  b1 answers the produce of web to clicks-0: NONE
  10.025565  web is told: 1 record acknowledged, from 13 of clicks-0
  11.024892  web sends 1 record of clicks-0 to b1
  11.025266  b1 appends 14 of clicks-0: leo 15, hw 15, epoch 0
  11.025266  b1 (leader) clicks-0: hw 14 → 15
  11.025266  b1 answers the produce of web to clicks-0: NONE
  11.025565  web is told: 1 record acknowledged, from 14 of clicks-0
  11.339790  b1 hears that b2 is at 5 of clicks-0 (knew 4)
  11.602268  b2 copies 5 of clicks-0: leo 6, hw 6, epoch 0
  11.602268  b2 (follower) clicks-0: hw 5 → 6
  12.024892  web sends 1 record of clicks-0 to b1
  12.025266  b1 appends 15 of clicks-0: leo 16, hw 16, epoch 0
  12.025266  b1 (leader) clicks-0: hw 15 → 16
  12.025266  b1 answers the produce of web to clicks-0: NONE
  12.025565  web is told: 1 record acknowledged, from 15 of clicks-0
  12.524892  > reassign verify clicks-0=2 preserve-throttles=true
Status of partition reassignment:
Reassignment of partition clicks-0 is still in progress.

  12.524892    -- At this rate the move never ends.
  12.544892  > reassign clicks-0 replicas=2 throttle=3MB/s
  12.545722  admin has the answer to IncrementalAlterConfigs
  12.546659  c1 sets the leader throttle of b1: 3MB/s
  12.546659  c1 sets the follower throttle of b1: 3MB/s
  12.547276  admin has the answer to IncrementalAlterConfigs
  12.548325  c1 sets the leader throttle of b2: 3MB/s
  12.548325  c1 sets the follower throttle of b2: 3MB/s
  12.548908  admin has the answer to IncrementalAlterConfigs
  12.550010  admin has the answer to AlterPartitionReassignments
  12.550010    -- The throttle is raised to 3 MB a second.
  12.602686  b1 hears that b2 is at 6 of clicks-0 (knew 5)
  12.865164  b2 copies 6 of clicks-0: leo 7, hw 7, epoch 0
  12.865164  b2 (follower) clicks-0: hw 6 → 7
  12.865582  b1 hears that b2 is at 7 of clicks-0 (knew 6)
  13.024892  web sends 1 record of clicks-0 to b1
  13.025266  b1 appends 16 of clicks-0: leo 17, hw 17, epoch 0
  13.025266  b1 (leader) clicks-0: hw 16 → 17
  13.025266  b1 answers the produce of web to clicks-0: NONE
  13.025565  web is told: 1 record acknowledged, from 16 of clicks-0
  13.128060  b2 copies 7 of clicks-0: leo 8, hw 8, epoch 0
  13.128060  b2 (follower) clicks-0: hw 7 → 8
  13.128478  b1 hears that b2 is at 8 of clicks-0 (knew 7)
  13.390956  b2 copies 8 of clicks-0: leo 9, hw 9, epoch 0
  13.390956  b2 (follower) clicks-0: hw 8 → 9
  13.391374  b1 hears that b2 is at 9 of clicks-0 (knew 8)
  13.653852  b2 copies 9 of clicks-0: leo 10, hw 10, epoch 0
  13.653852  b2 (follower) clicks-0: hw 9 → 10
  13.654270  b1 hears that b2 is at 10 of clicks-0 (knew 9)
  13.916748  b2 copies 10 of clicks-0: leo 11, hw 11, epoch 0
  13.916748  b2 (follower) clicks-0: hw 10 → 11
  13.917166  b1 hears that b2 is at 11 of clicks-0 (knew 10)
  14.024892  web sends 1 record of clicks-0 to b1
  14.025266  b1 appends 17 of clicks-0: leo 18, hw 18, epoch 0
  14.025266  b1 (leader) clicks-0: hw 17 → 18
  14.025266  b1 answers the produce of web to clicks-0: NONE
  14.025565  web is told: 1 record acknowledged, from 17 of clicks-0
  14.179644  b2 copies 11 of clicks-0: leo 12, hw 12, epoch 0
  14.179644  b2 (follower) clicks-0: hw 11 → 12
  14.180062  b1 hears that b2 is at 12 of clicks-0 (knew 11)
  14.442540  b2 copies 12 of clicks-0: leo 13, hw 13, epoch 0
  14.442540  b2 (follower) clicks-0: hw 12 → 13
  14.442958  b1 hears that b2 is at 13 of clicks-0 (knew 12)
  14.705436  b2 copies 13 of clicks-0: leo 14, hw 14, epoch 0
  14.705436  b2 (follower) clicks-0: hw 13 → 14
  14.705854  b1 hears that b2 is at 14 of clicks-0 (knew 13)
  14.968332  b2 copies 14 of clicks-0: leo 15, hw 15, epoch 0
  14.968332  b2 (follower) clicks-0: hw 14 → 15
  14.968750  b1 hears that b2 is at 15 of clicks-0 (knew 14)
  15.024892  web sends 1 record of clicks-0 to b1
  15.025266  b1 appends 18 of clicks-0: leo 19, hw 19, epoch 0
  15.025266  b1 (leader) clicks-0: hw 18 → 19
  15.025266  b1 answers the produce of web to clicks-0: NONE
  15.025565  web is told: 1 record acknowledged, from 18 of clicks-0
  15.231228  b2 copies 15 of clicks-0: leo 16, hw 16, epoch 0
  15.231228  b2 (follower) clicks-0: hw 15 → 16
  15.231646  b1 hears that b2 is at 16 of clicks-0 (knew 15)
  15.494124  b2 copies 16 of clicks-0: leo 17, hw 17, epoch 0
  15.494124  b2 (follower) clicks-0: hw 16 → 17
  15.494542  b1 hears that b2 is at 17 of clicks-0 (knew 16)
  15.757020  b2 copies 17 of clicks-0: leo 18, hw 18, epoch 0
  15.757020  b2 (follower) clicks-0: hw 17 → 18
  15.757438  b1 hears that b2 is at 18 of clicks-0 (knew 17)
  16.007794  b2 copies 18 of clicks-0: leo 19, hw 19, epoch 0
  16.007794  b2 (follower) clicks-0: hw 18 → 19
  16.008212  b1 hears that b2 is at 19 of clicks-0 (knew 18)
  16.008212  b1 asks for isr 1 → 1,2 of clicks-0
  16.008665  c1 clicks-0: isr 1 → 2
  16.008665  c1 clicks-0: leader b1 → b2 in epoch 1, partition epoch 2
  16.008665  c1 clicks-0: replicas 2,1 → 2
  16.008665  > rate web 0
  16.008665    -- Broker 2 has caught up, and leads.
  16.009027  b1 deletes its replica of clicks-0
  16.009045  b2 is leader of clicks-0 in epoch 1: leo 19, hw 19
  17.008665  > reassign verify clicks-0=2
Status of partition reassignment:
Reassignment of partition clicks-0 is completed.

Clearing broker-level throttles on brokers 1,2
Clearing topic-level throttles on topic clicks
  17.009437  c1 sets the leader throttle of b1: unlimited
  17.009437  c1 sets the follower throttle of b1: unlimited
  17.010054  admin has the answer to IncrementalAlterConfigs
  17.011020  c1 sets the leader throttle of b2: unlimited
  17.011020  c1 sets the follower throttle of b2: unlimited
  17.011603  admin has the answer to IncrementalAlterConfigs
  17.012336  c1 sets leader.replication.throttled.replicas=
  17.012336  c1 sets follower.replication.throttled.replicas=
  17.012705  admin has the answer to IncrementalAlterConfigs
  17.012716    -- Verifying the finished move removes the throttle.
