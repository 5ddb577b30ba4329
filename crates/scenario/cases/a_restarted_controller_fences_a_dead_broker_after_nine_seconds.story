# The only controller starts every session anew when it becomes active, as a new leader of a quorum does.
# Source: QuorumController.claim, ClusterControlManager.activate, PeriodicTaskControlManager.activate.
cluster brokers=2
topic orders assignment=1,2
begin
crash c1 b1
start c1
label restarted
run until orders-0 leader=2
expect time since=restarted at=9s..9.5s
