# A fourth voter joins. The leader then removes itself, answers, resigns and observes.
# Source: KafkaRaftClientReconfigTest.testAddVoter, testRemoveVoterIsLeader.
cluster brokers=3 controllers=3 kraft.version=1
topic t assignment=1,2,3
settle
begin
add-controller
settle
expect c4 role=observer
crash c4
add-voter c4 as=down
settle
expect down error=REQUEST_TIMED_OUT
start c4
run 1s
add-voter c4 as=added
settle
print added
expect quorum voter-count=4
remove-voter active as=removed
settle
expect removed error=NONE
expect quorum state=active epoch=2 voters=c2,c3,c4
expect c1 role=observer
