# No broker acts on this setting. The controller does, at its next periodic check.
# ask: explain
# must: Only the controller reads this setting
# must-not: Each broker applies
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders w
settle
begin
config topic orders unclean.leader.election.enable=true
run 3s
