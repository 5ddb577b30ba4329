# Source: ConsumerGroupCommand; DescribeConsumerGroupTest.testDescribeNonExistingGroup, testDescribeOffsetsOfExistingGroupWithNoMembers.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3,1
topic t assignment=1,3
groups describe missing.group
expect printed "" "Error: Executing consumer group command failed due to org.apache.kafka.common.errors.GroupIdNotFoundException: Group missing.group not found." "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.GroupIdNotFoundException: Group missing.group not found." "Caused by: org.apache.kafka.common.errors.GroupIdNotFoundException: Group missing.group not found."
produce t k{n} count=5
consumer a group.id=g
subscribe t by=a
settle
groups describe g show=state
expect printed "" "GROUP           COORDINATOR (ID)          ASSIGNMENT-STRATEGY  STATE                #MEMBERS" "g               b2:9092  (2)              range                Stable               1"
groups reset-offsets g to=earliest execute=true
expect printed "" "Error: Assignments can only be reset if the group 'g' is inactive, but the current state is Stable." "" "GROUP           TOPIC           PARTITION  NEW-OFFSET"
groups delete g
expect printed "" "Error: Deletion of some consumer groups failed:" "* Group 'g' could not be deleted due to: org.apache.kafka.common.errors.GroupNotEmptyException: The group is not empty."
close a
settle
groups reset-offsets g t to=earliest
expect printed "" "GROUP           TOPIC           PARTITION  NEW-OFFSET" "g               t               0          0"
expect g.t-0 saved=5
groups reset-offsets g t-0 shift-by=-2 execute=true
groups describe g
expect printed "" "Consumer group 'g' has no active members." "" "GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID" "g               t               0          3               5               2               -               -               -"
groups reset-offsets g to=99 execute=true
expect g.t-0 saved=5
groups list
expect printed "g"
groups delete g
expect printed "Deletion of requested consumer groups ('g') was successful."
expect g state=none
expect g.t-0 saved=-1
