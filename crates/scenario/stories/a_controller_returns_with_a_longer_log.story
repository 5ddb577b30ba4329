# A controller returns with a longer log than the leader's. Its extra records were never committed, and it cuts them off.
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
say start "Both standbys crash just before a topic is created." "The active controller has 3 seconds left in which it accepts requests."
run 1s
crash second third
topic drafts partitions=6 replication-factor=1 as=creation
run until old uncommitted-topics=drafts
say written "The topic is in one log of three." "It is not committed, so nobody gets an answer. The tool gives up after a minute, and the forwarding broker a little later."
run 100s
say swap "That controller crashes, and the other two start." "They are a majority, and neither has heard of the topic."
crash old
start second third
run until quorum state=active
settle
say returns "The old leader returns with the longest log." "But its last records are of an older epoch than the new leader's."
expect old uncommitted-topics=drafts
start old
run until old uncommitted-topics=none
settle
say cut "It cuts its log: the topic never existed." "The later epoch wins, whatever the length. Nobody had been told that the creation succeeded."
expect old role=follower
expect quorum topics=orders
run 1s
