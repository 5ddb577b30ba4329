# A replica has forgotten its only producer when it truncates that producer's marker. It does not read its log again, so it takes
# the transaction for ended, while the leader has it open.
# Source: UnifiedLog.rebuildProducerState.
cluster brokers=3 transaction.state.log.num.partitions=1 producer.id.expiration.ms=20000 producer.id.expiration.check.interval.ms=2000
topic __transaction_state assignment=3
topic t assignment=1,2
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
stop b2
run until b2 state=down
transaction commit p
settle
isolate b1
run 25s
expect b1 ProducerIdCount=0
start b2
run until b2 state=running
elect unclean t-0
run until b2.t-0 role=leader
heal all
run until t-0 isr=1,2
run 1s
request fetch b2 t-0 offset=0 isolation=read_committed as=leader
request fetch b1 t-0 offset=0 isolation=read_committed as=follower
run 1s
expect leader hw=1 last-stable-offset=0
expect follower hw=1 last-stable-offset=1
