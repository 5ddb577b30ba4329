# A topic is created while the majority is gone. The tool times out, and the topic appears when a second voter returns.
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
say start "Both standbys crash just before a topic is created." "The active controller does not know yet that it is alone."
run 1s
crash second third
topic refunds assignment=2,3 as=creation
run until old uncommitted-topics=refunds
say written "The topic is written, and not committed." "The answer waits for a second voter. Brokers fetch the records, but do not apply them."
run 100s
print creation
say timed-out "The tool has timed out." "No broker knows the topic. Its records are still in the log of the controller that resigned."
expect quorum state=no-majority topics=orders
run 1s
start second
say returns "A second voter returns." "Its log is shorter, so it cannot win. It can only vote for the other."
run until quorum state=active
settle
say exists "The topic exists." "The old leader was elected again, and its whole log was committed. A time-out says that the outcome is unknown."
expect old role=leader uncommitted-topics=none
expect quorum topics=orders,refunds
expect refunds-0 leader=2 isr=2,3
list-topics
run 1s
