# --throttle lists the current replicas as throttled leaders and the new ones as throttled followers, and sets both rates on
# all of these brokers. Only --verify of a finished move removes them.
# Source: ReassignPartitionsCommand.calculateLeaderThrottles, calculateFollowerThrottles, modifyInterBrokerThrottle, verifyAssignment.
cluster brokers=4
topic t assignment=1,2
produce t k{n} count=5 size=1MB
settle
begin
reassign t-0 replicas=1,3 throttle=1MB/s
expect b1 leader-throttle=1MB follower-throttle=1MB
expect b2 leader-throttle=1MB follower-throttle=1MB
expect b3 leader-throttle=1MB follower-throttle=1MB
expect b4 leader-throttle=none follower-throttle=none
reassign verify t-0=1,3
expect printed-line "Reassignment of partition t-0 is still in progress."
expect b3 follower-throttle=1MB
run until t-0 reassigning=false
reassign verify t-0=1,3 preserve-throttles=true
expect printed-line "Reassignment of partition t-0 is completed."
expect b3 follower-throttle=1MB
reassign verify t-0
expect printed-line "Clearing broker-level throttles on brokers 1,2,3,4" "Clearing topic-level throttles on topic t"
expect b1 leader-throttle=none follower-throttle=none
expect b3 leader-throttle=none follower-throttle=none
