# An unclean election loses a transaction's marker. The coordinator considers the transaction complete, so it hangs until an operator aborts it.
# Source: TransactionsCommand.FindHangingTransactionsCommand, AbortTransactionCommand; KIP-664.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=3,2,1
topic orders assignment=1,2
producer pay transactional.id=pay-1 transaction.timeout.ms=10000
producer shop
consumer app isolation.level=read_committed
transaction begin pay
produce orders p1 from=pay
settle
stop b2
settle
begin
say start "Both replicas have p1, whose transaction is still open." "Broker 2 has just been stopped, so it will miss what happens next."
focus orders-0 pay
run 20ms
transaction commit pay
run until pay transaction-state=CompleteCommit
say committed "The transaction commits, but only broker 1 has the marker." "With min.insync.replicas=1, one copy is enough, so the pay producer's transaction is complete. The coordinator never resends an acknowledged marker."
run 20ms
stop b1
settle
start b2
settle
elect unclean orders-0
settle
consume orders-0 by=app
produce orders o1 from=shop
run until shop acknowledged=1
say reopened "Broker 2 is now the leader, and its log has no marker." "The election was unclean, so broker 1's marker will be truncated. The new leader sees an open transaction, and read_committed consumers stop at offset 0."
expect orders-0 leader=2 log=p1,o1 last-stable-offset=0
run 25s
say hanging "The transaction hangs, and app is stuck at offset 0." "The coordinator only times out transactions it knows are open, and it considers pay's to be complete. You can detect this with kafka-transactions find-hanging."
expect app.orders-0 position=0
kafka-transactions find-hanging topic=orders max-transaction-timeout=0
run 20ms
kafka-transactions abort orders-0 start-offset=0
run until app.orders-0 position=3
say aborted "An abort marker ends the transaction, unblocking app." "The admin tool can only abort, so app gets o1 but never p1, even though pay committed it. Broker 1 still has the original commit marker."
expect orders-0 log=p1,o1,abort read-committed=o1
run 20ms
---
   0.000000    -- Both replicas have p1, whose transaction is still open.
   0.020000  > transaction commit pay
   0.020479  b3 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.020682  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.020983  b3 hears that b1 is at 3 of __transaction_state-0 (knew 2)
   0.020983  b3 (leader) __transaction_state-0: hw 2 → 3
   0.020983  b3 records transaction pay-1: PrepareCommit, epoch 1
   0.021236  b1 appends 1 of orders-0: leo 2, hw 2, epoch 0
   0.021236  b1 (leader) orders-0: hw 1 → 2
   0.021236  1 of orders-0 is a marker: commit
   0.021366  pay commitTransaction(): ok
   0.021439  b3 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.021642  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.021642  b1 (follower) __transaction_state-0: hw 2 → 3
   0.021943  b3 hears that b1 is at 4 of __transaction_state-0 (knew 3)
   0.021943  b3 (leader) __transaction_state-0: hw 3 → 4
   0.021943  b3 records transaction pay-1: CompleteCommit, epoch 1
   0.021943    -- The transaction commits, but only broker 1 has the marker.
   0.041943  > stop b1
   0.042396  c1 lets b1 shut down
   0.042396  c1 __transaction_state-0: isr 3,1 → 3
   0.042396  c1 orders-0: isr 1 → none
   0.042396  c1 orders-0: elr none → 1
   0.042396  c1 orders-0: leader b1 → none in epoch 1, partition epoch 2
   0.042758  b1 is offline of orders-0 in epoch 1: leo 2, hw 2
   2.094026  c1 fences b1
   2.094388  b1 stops
   2.094388  > start b2
   2.094388  b2 starts
   2.095243  b2 is follower of __transaction_state-0 in epoch 0: leo 2, hw 2
   2.095243  b2 (follower) __transaction_state-0: hw 0 → 2
   2.095243  b2 is offline of orders-0 in epoch 1: leo 1, hw 1
   2.095243  b2 (follower) orders-0: hw 0 → 1
   2.095916  b2 copies 2..3 of __transaction_state-0: leo 4, hw 4, epoch 0
   2.095916  b2 (follower) __transaction_state-0: hw 2 → 4
   2.096300  b3 hears that b2 is at 4 of __transaction_state-0 (knew 2)
   9.495358  c1 fences b2
  10.098283  c1 registers b2, broker epoch 23
  10.110848  c1 unfences b2
  10.607741  b3 asks for isr 3 → 2,3 of __transaction_state-0
  10.608157  c1 __transaction_state-0: isr 3 → 2,3
  11.517615  > elect unclean orders-0
  11.518076  c1 orders-0: isr none → 2
  11.518076  c1 orders-0: elr 1 → none
  11.518076  c1 orders-0: leader none → b2 in epoch 2, partition epoch 3, unclean
  11.518445  admin has the answer to ElectLeaders
  11.518456  b2 is leader of orders-0 in epoch 2: leo 1, hw 1
  11.755358  c1 fences b1
  12.381631  > consume orders-0 by=app
  12.381631  > produce orders o1 from=shop
  12.387884  shop sends 1 record of orders-0 to b2
  12.388234  b2 appends 1 of orders-0: leo 2, hw 2, epoch 2
  12.388234  b2 (leader) orders-0: hw 1 → 2
  12.388234  b2 answers the produce of shop to orders-0: NONE
  12.388514  shop is told: 1 record acknowledged, from 1 of orders-0
  12.388514    -- Broker 2 is now the leader, and its log has no marker.
  37.388514    -- The transaction hangs, and app is stuck at offset 0.
  37.388514  > kafka-transactions find-hanging topic=orders max-transaction-timeout=0
Topic 	Partition	ProducerId	ProducerEpoch	CoordinatorEpoch	StartOffset	LastTimestamp	Duration(min)	
orders	0        	1000      	0            	-1              	0          	121          	0            	
  37.408514  > kafka-transactions abort orders-0 start-offset=0
  37.408767  b2 appends 2 of orders-0: leo 3, hw 3, epoch 2
  37.408767  b2 (leader) orders-0: hw 2 → 3
  37.408970  admin has the answer to WriteTxnMarkers
  37.409060  app reads orders-0 from 0, position 3
  37.409060    -- An abort marker ends the transaction, unblocking app.
