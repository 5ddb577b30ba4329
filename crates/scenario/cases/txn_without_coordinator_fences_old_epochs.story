# Without fencing a replaced producer is told that its aborted transaction committed.
# Source: KIP-98, KIP-890.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
settle
rule coordinator-fences-old-epochs off
transaction begin p
produce t a from=p
settle
producer q transactional.id=pay
transaction begin q
produce t b from=q
settle
transaction commit p
settle
expect p exception=none
expect t-0 read-committed=b
expect finding I-51
