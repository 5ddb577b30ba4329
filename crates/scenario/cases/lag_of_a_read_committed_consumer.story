# The lag of a read_committed consumer held by an open transaction.
# Source: SubscriptionState.partitionLag
cluster brokers=1
topic t assignment=1
consumer careful isolation.level=read_committed
request produce b1 t-0 value=x producer-id=9 transactional=true as=x
consume t-0 by=careful
run 1s
expect careful.t-0 position=0 lag=0
