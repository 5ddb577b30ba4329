# A commit that was answered before it was replicated is aborted by the next coordinator.
# Source: KIP-98, KIP-890.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
settle
rule transaction-state-is-replicated-first off
transaction begin p
produce t a from=p
settle
cut b2-b1
cut b2-b3
transaction commit p
run until p transaction=ready
crash b2
run 80s
expect t-0 log=a,abort
expect finding I-51
