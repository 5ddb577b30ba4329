# The topic gets num.partitions and default.replication.factor.
cluster brokers=1 auto.create.topics.enable=true num.partitions=2
producer p
produce t a from=p
run until p acknowledged=1
describe t
