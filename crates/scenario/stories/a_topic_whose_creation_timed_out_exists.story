# A topic is created while the quorum has no majority. The tool times out, but the topic appears when a second voter returns.
# Source: LeaderState.maybeUpdateHighWatermark, KafkaRaftClient.handleVoteRequest; observed on 4.3.1.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "Three controllers are running, and two are about to crash." "A topic will be created right afterwards, before the active controller notices that it is on its own."
run 1s
crash second third
topic refunds assignment=2,3 as=creation
run until old uncommitted-topics=refunds
say written "The refunds topic is in the metadata log, but not committed." "Only controller 1 has the topic in its log. Until a second controller does, the request gets no response and no broker creates the topic."
show for 10ms
run 100s
print creation
say timed-out "Controller 1 has no majority, but keeps refunds in its log." "After 100 seconds, the topic still isn't committed, and no broker has it. Admin tools time out sooner than that, but a timeout doesn't undo anything."
expect quorum state=no-majority topics=orders
run 1s
start second
say returns "Controller 2 comes back with a shorter log." "It doesn't have refunds, and first tries to fetch from its old leader. Controllers never vote for a candidate that is behind them, so only controller 1 can win."
run until quorum state=active
settle
say exists "The refunds topic exists after all." "Controller 1 was re-elected, and its whole log is now committed. A timeout only means that the outcome is unknown."
show for 500ms
focus refunds-0
expect old role=leader uncommitted-topics=none
expect quorum topics=orders,refunds
expect refunds-0 leader=2 isr=2,3
list-topics
run 1s
---
   0.000000    -- Three controllers are running, and two are about to crash.
   1.000000  > crash second third
   1.000000  c2 crashes
   1.000000  c3 crashes
   1.000000  > topic refunds assignment=2,3 as=creation
   1.025772  c1 appends metadata: leo 18 → 20
   1.025772    -- The refunds topic is in the metadata log, but not committed.
   4.025772  c1 is resigned in quorum epoch 1
   4.026134  b1 gets NOT_CONTROLLER from c1
   5.241700  c1 is unattached in quorum epoch 2
   5.241700  c1 is prospective in quorum epoch 2
  61.000000  admin loses the connection of its request
 101.025772  > print creation
Error while executing topic command : Call(callName=createTopics, deadlineMs=…, tries=…, nextAllowedTryMs=…) timed out at … after … attempt(s)
 101.025772    -- Controller 1 has no majority, but keeps refunds in its log.
 102.025772  > start second
 102.025772  c2 starts
 102.025772  c2 is follower in quorum epoch 1
 102.025772    -- Controller 2 comes back with a shorter log.
 102.026623  c2 is unattached in quorum epoch 2
 102.293694  c2 answers the pre-vote of c1 in epoch 2: granted
 102.294072  c1 is candidate in quorum epoch 3
 102.294544  c2 is unattached in quorum epoch 3
 102.294544  c2 answers the vote of c1 in epoch 3: granted
 102.294922  c1 is leader in quorum epoch 3
 102.294922  c1 appends metadata: leo 26 → 27
 102.295394  c2 is follower in quorum epoch 3
 102.296246  c2 copies metadata: leo 18 → 27
 102.296719  c1 commits metadata: hw 27
 102.296719  c1 creates refunds with 1 partitions
 102.296719  c1 refunds-0: isr none → 2,3
 102.296719  c1 refunds-0: leader none → b2 in epoch 0, partition epoch 0
 102.296719  c1 is the active controller in epoch 3
 102.386346  b3 learns that c1 leads the quorum
 102.387095  b3 is follower of refunds-0 in epoch 0: leo 0, hw 0
 102.441569  b1 learns that c1 leads the quorum
 102.461837  b2 learns that c1 leads the quorum
 102.462692  b2 is leader of refunds-0 in epoch 0: leo 0, hw 0
 102.462692    -- The refunds topic exists after all.
 102.462692  > list-topics
orders
refunds
 103.388106  b2 hears that b3 is at 0 of refunds-0 (knew -1)
