# A voter that has not fetched from this leader has no lag time; static voters have no directory id; combined nodes are voters only.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3 process.roles=broker,controller
crash c1
settle
run until quorum hw=40
describe-quorum status
expect printed-line "MaxFollowerLag:         41" "MaxFollowerLagTimeMs:   -1" "CurrentObservers:       []"
describe-quorum replication
expect printed-line "1     \tAAAAAAAAAAAAAAAAAAAAAA\t-1          \t41 \t-1                \t-1                   \tFollower\t"
