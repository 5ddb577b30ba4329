# Kafka 3.6: unclean.leader.election.enable=true has no effect in KRaft mode; only the command elects.
# Source: ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic, of 3.6.
cluster brokers=2 kafka=3.6
topic t assignment=1,2 unclean.leader.election.enable=true
request produce b1 t-0 value=a acks=all as=first
settle
stop b2
request produce b1 t-0 value=b acks=all as=second
settle
stop b1
start b2
settle
expect t-0 leader=none
elect unclean t-0
run until t-0 leader=2
settle
expect t-0 leo=1
# Needs the lab: its `stop` waits for the broker to exit.
