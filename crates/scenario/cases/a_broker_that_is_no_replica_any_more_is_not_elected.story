# A move that names a broker which is in the ELR but no replica any more is refused.
# Source: ReplicationControlManager.LeaderAcceptor.test, PartitionRegistration.directory; observed on 4.3.1.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a{n} count=3 as=p1
run 1s
reassign t-0 replicas=1
run 1s
expect t-0 leader=1 isr=1 elr=2 replicas=1
crash b1
run until t-0 leader=none
start b1
run 1s
expect t-0 leader=none isr= elr=2 last-known-elr=1 replicas=1
expect b1.t-0 leo=3
reassign t-0 replicas=1,2 as=again
run 1s
# Broker 2 has nothing: if it were elected, broker 1 would cut off all three committed records.
expect again error=UNKNOWN_SERVER_ERROR
expect t-0 leader=none elr=2 replicas=1
expect b1.t-0 leo=3
