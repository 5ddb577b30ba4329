# An idle quorum keeps its leader and writes about two records a second.
# Source: observed on 4.3.1.
cluster brokers=1 controllers=3
run until quorum hw=10
run 10.25s
expect quorum hw=30 epoch=1
expect c2 hw=30 leader=c1
expect c3 hw=30 leader=c1
expect b1 hw=30 role=observer
