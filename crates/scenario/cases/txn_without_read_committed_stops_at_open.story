# Without the last stable offset an open transaction is read.
# Source: KIP-98, KIP-890.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
settle
rule read-committed-stops-at-open off
consumer careful isolation.level=read_committed
consume t-0 by=careful
transaction begin p
produce t a from=p
settle
produce t z
settle
expect finding I-50
