# FindCoordinator creates __transaction_state with three replicas. close() aborts what is open.
# Source: KafkaApis.getCoordinator; Sender.run.
cluster brokers=3 transaction.state.log.num.partitions=1
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
expect __transaction_state-0 replicas=1,2,3
close p
settle
expect p transaction=none transaction-state=CompleteAbort
expect t-0 log=a,abort
