# A leader restarts with an empty log while its old session is alive. It is replaced before it serves anyone, so nothing is lost.
# Source: BrokerServer.startup, ClusterControlManager.registerBroker.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer app
produce t a from=app
settle
power-loss b1
start b1
run 1s
expect b1.t-0 leo=0
expect app acknowledged=1 lost=0
settle
expect t-0 leader=2 log=a
