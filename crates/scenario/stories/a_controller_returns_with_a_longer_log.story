# A controller comes back with a longer log than the leader's. Its extra records were never committed, so it truncates them.
# Source: KafkaRaftClient.handleFetchResponse, RaftLog.validateOffsetAndEpoch; KIP-595.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "Three controllers are running, and two are about to crash." "A topic will be created right afterwards. An active controller that loses its majority keeps accepting requests for 3 seconds."
run 1s
crash second third
topic drafts partitions=6 replication-factor=1 as=creation
run until old uncommitted-topics=drafts
say written "The drafts topic is in only one of the three logs." "The topic's metadata records aren't committed until two of the three logs have them. Until then, no client or broker can learn that the topic exists."
show for 10ms
run 100s
say swap "Controller 1 has stepped down, but its log still has the topic." "Next, controller 1 will crash and the other two will start. They form a majority, but neither knows about the topic."
crash old
start second third
run until quorum state=active
settle
say returns "The new leader's log continues without the topic." "Controller 1 is about to return with 13 uncommitted records, including those for drafts. No other log has that topic."
expect old uncommitted-topics=drafts
start old
run until old uncommitted-topics=none
settle
say cut "Controller 1 is a follower, and the new topic is gone." "A record from the new leader has replaced the topic's records, because the later epoch wins regardless of log length. An uncommitted topic never really existed."
expect old role=follower
expect quorum topics=orders
run 1s
---
   0.000000    -- Three controllers are running, and two are about to crash.
   1.000000  > crash second third
   1.000000  c2 crashes
   1.000000  c3 crashes
   1.000000  > topic drafts partitions=6 replication-factor=1 as=creation
   1.025772  c1 appends metadata: leo 18 → 25
   1.025772    -- The drafts topic is in only one of the three logs.
   4.025772  c1 is resigned in quorum epoch 1
   4.026134  b1 gets NOT_CONTROLLER from c1
   5.241700  c1 is unattached in quorum epoch 2
   5.241700  c1 is prospective in quorum epoch 2
  61.000000  admin loses the connection of its request
 101.025772    -- Controller 1 has stepped down, but its log still has the topic.
 101.025772  > crash old
 101.025772  c1 crashes
 101.025772  > start second third
 101.025772  c2 starts
 101.025772  c2 is follower in quorum epoch 1
 101.025772  c3 starts
 101.025772  c3 is follower in quorum epoch 1
 103.028050  c3 is prospective in quorum epoch 1
 103.028379  c2 answers the pre-vote of c3 in epoch 1: granted
 103.028642  c3 is candidate in quorum epoch 2
 103.028971  c2 is unattached in quorum epoch 2
 103.028971  c2 answers the vote of c3 in epoch 2: granted
 103.029234  c3 is leader in quorum epoch 2
 103.029234  c3 appends metadata: leo 18 → 19
 103.029563  c2 is follower in quorum epoch 2
 103.030217  c2 copies metadata: leo 18 → 19
 103.030577  c3 commits metadata: hw 19
 103.030577  c3 is the active controller in epoch 2
 103.388998  b3 learns that c3 leads the quorum
 103.389497  b3 truncates metadata: leo 31 → 18
 103.444751  b1 learns that c3 leads the quorum
 103.445494  b1 truncates metadata: leo 31 → 18
 103.465249  b2 learns that c3 leads the quorum
 103.466028  b2 truncates metadata: leo 31 → 18
 103.466807    -- The new leader's log continues without the topic.
 103.466807  > start old
 103.466807  c1 starts
 103.467657  c1 is follower in quorum epoch 2
 103.468375  c1 truncates metadata: leo 31 → 18
 103.469093  c1 copies metadata: leo 18 → 19
 103.469093    -- Controller 1 is a follower, and the new topic is gone.
