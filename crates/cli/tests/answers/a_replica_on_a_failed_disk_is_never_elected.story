# Even an unclean election skips a replica whose directory is offline. Source: ReplicationControlManager.LeaderAcceptor.
# ask: explain
# must: not one whose log directory is offline
# must-not: will elect a running replica
cluster brokers=2 log.dirs=/a,/b
topic first assignment=1,2
topic t assignment=1,2 unclean.leader.election.enable=true
begin
expect b2.t-0 dir=/b
fail-disk b2 /b
run 20s
crash b1
run 11min
expect t-0 leader=none
