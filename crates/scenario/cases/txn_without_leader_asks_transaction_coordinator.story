# A record that is appended unasked opens a transaction that no coordinator knows.
# Source: KIP-98, KIP-890.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
settle
rule leader-asks-transaction-coordinator off
transaction begin p
produce t a from=p
settle
expect finding I-52
