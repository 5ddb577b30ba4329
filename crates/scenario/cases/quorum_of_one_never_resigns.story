# The only voter needs no fetches, cannot be removed, and elects itself as it starts.
# Source: KafkaRaftClientTest.testLeaderShouldNotResignLeadershipIfOnlyOneVoters, KafkaRaftClientReconfigTest.testRemoveVoterToEmptyVoterSet.
cluster brokers=1 controllers=1 kraft.version=1
remove-voter c1 as=removal
expect removal error=VOTER_NOT_FOUND
isolate c1
run 10s
expect c1 role=leader epoch=1
stop c1
start c1
expect quorum state=active epoch=2
