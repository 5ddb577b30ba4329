# Every controller and broker is killed. The brokers can't register until a majority of the controllers is back.
# Source: QuorumState.initialize, ClusterControlManager.activate, BrokerLifecycleManager; KIP-595, KIP-631.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "All three brokers and all three controllers are about to be killed." "Their disks won't be affected."
run 1s
crash old second third b1 b2 b3
run 1s
say down "Everything is down." "With no controller to change them, the leader and the ISR stay as they were. Next, the brokers and one controller start up."
start old b1 b2 b3
run until old role=prospective
say one "One controller is not enough." "That controller was the leader before the crash, but must be re-elected. The brokers are stuck in startup, and a broker that can't register exits after 60 seconds."
expect quorum state=no-majority
run 2s
start second
run until quorum state=active
say majority "A controller is active again, but the brokers are still starting." "Broker 1 is still listed as the leader, and all three are still in the ISR. But no restarted broker can register until its old session has expired."
show for 10ms
expect quorum topics=orders
start third
run until b1 state=running
run until b2 state=running
run until b3 state=running
run until orders-0 isr=1,2,3
settle
say back "The partition is back online, with its record intact." "Broker 3 is now the leader, and all three brokers have record a. After a restart, brokers load their records from disk, and controllers load the metadata."
expect orders-0 isr=1,2,3 log=a hw=1
expect third role=follower
run 1s
---
   0.000000    -- All three brokers and all three controllers are about to be killed.
   1.000000  > crash old second third b1 b2 b3
   1.000000  c1 crashes
   1.000000  c2 crashes
   1.000000  c3 crashes
   1.000000  b1 crashes
   1.000000  b2 crashes
   1.000000  b3 crashes
   2.000000    -- Everything is down.
   2.000000  > start old b1 b2 b3
   2.000000  c1 starts
   2.000000  c1 is resigned in quorum epoch 1
   2.000000  b1 starts
   2.000000  b2 starts
   2.000000  b3 starts
   2.000749  b3 gets NOT_CONTROLLER from c1
   2.000815  b1 gets NOT_CONTROLLER from c1
   2.000855  b2 gets NOT_CONTROLLER from c1
   3.215928  c1 is unattached in quorum epoch 2
   3.215928  c1 is prospective in quorum epoch 2
   3.215928    -- One controller is not enough.
   5.215928  > start second
   5.215928  c2 starts
   5.215928  c2 is follower in quorum epoch 1
   5.216779  c2 is unattached in quorum epoch 2
   5.258122  c2 answers the pre-vote of c1 in epoch 2: granted
   5.258500  c1 is candidate in quorum epoch 3
   5.258972  c2 is unattached in quorum epoch 3
   5.258972  c2 answers the vote of c1 in epoch 3: granted
   5.259350  c1 is leader in quorum epoch 3
   5.259350  c1 appends metadata: leo 18 → 19
   5.259822  c2 is follower in quorum epoch 3
   5.260674  c2 copies metadata: leo 18 → 19
   5.261147  c1 commits metadata: hw 19
   5.261147  c1 is the active controller in epoch 3
   5.261147    -- A controller is active again, but the brokers are still starting.
   5.261147  > start third
   5.261147  c3 starts
   5.261147  c3 is follower in quorum epoch 1
   5.261887  c3 is follower in quorum epoch 3
   5.262627  c3 copies metadata: leo 18 → 19
   5.364541  b3 learns that c1 leads the quorum
   5.365290  b3 is follower of orders-0 in epoch 0: leo 1, hw 0
   5.366815  b1 learns that c1 leads the quorum
   5.367630  b1 is leader of orders-0 in epoch 0: leo 1, hw 0
   5.367787  b2 learns that c1 leads the quorum
   5.368642  b2 is follower of orders-0 in epoch 0: leo 1, hw 0
  14.286147  c1 appends metadata: leo 36 → 43
  14.286476  c3 copies metadata: leo 36 → 43
  14.286525  c2 copies metadata: leo 36 → 43
  14.286887  c1 commits metadata: hw 43
  14.286887  c1 orders-0: isr 1,2,3 → 2,3
  14.286887  c1 orders-0: leader b1 → b2 in epoch 1, partition epoch 1
  14.286887  c1 fences b1
  14.286887  c1 orders-0: isr 2,3 → 3
  14.286887  c1 orders-0: elr none → 2
  14.286887  c1 orders-0: leader b2 → b3 in epoch 2, partition epoch 2
  14.286887  c1 fences b2
  14.286887  c1 orders-0: isr 3 → none
  14.286887  c1 orders-0: elr 2 → 2,3
  14.286887  c1 orders-0: leader b3 → none in epoch 3, partition epoch 3
  14.286887  c1 fences b3
  14.287229  b3 is offline of orders-0 in epoch 3: leo 1, hw 0
  14.287324  b1 is offline of orders-0 in epoch 3: leo 1, hw 0
  14.287382  b2 is offline of orders-0 in epoch 3: leo 1, hw 0
  16.029161  c1 appends metadata: leo 46 → 51
  16.029490  c3 copies metadata: leo 46 → 51
  16.029539  c2 copies metadata: leo 46 → 51
  16.029901  c1 commits metadata: hw 51
  16.029901  c1 orders-0: elr 2,3 → 2
  16.029901  c1 registers b3, broker epoch 46
  16.029901  c1 registers b1, broker epoch 48
  16.029901  c1 orders-0: elr 2 → none
  16.029901  c1 registers b2, broker epoch 49
  16.067148  c1 appends metadata: leo 51 → 55
  16.067477  c3 copies metadata: leo 51 → 55
  16.067526  c2 copies metadata: leo 51 → 55
  16.067888  c1 commits metadata: hw 55
  16.067888  c1 unfences b3
  16.067888  c1 orders-0: isr none → 3
  16.067888  c1 orders-0: leader none → b3 in epoch 4, partition epoch 6, unclean
  16.067888  c1 unfences b1
  16.067888  c1 unfences b2
  16.068230  b3 is leader of orders-0 in epoch 4: leo 1, hw 0
  16.068325  b1 is follower of orders-0 in epoch 4: leo 1, hw 0
  16.068383  b2 is follower of orders-0 in epoch 4: leo 1, hw 0
  16.068626  b3 hears that b1 is at 1 of orders-0 (knew -1)
  16.068626  b3 asks for isr 3 → 1,3 of orders-0
  16.068767  b3 hears that b2 is at 1 of orders-0 (knew -1)
  16.094042  c1 appends metadata: leo 55 → 56
  16.094371  c3 copies metadata: leo 55 → 56
  16.094420  c2 copies metadata: leo 55 → 56
  16.094782  c1 commits metadata: hw 56
  16.094782  c1 orders-0: isr 3 → 1,3
  16.095115  b3 has isr 1,3 of orders-0
  16.095115  b3 (leader) orders-0: hw 0 → 1
  16.568829  b1 (follower) orders-0: hw 0 → 1
  16.569056  b2 (follower) orders-0: hw 0 → 1
  16.569440  b3 asks for isr 1,3 → 1,2,3 of orders-0
  16.594856  c1 appends metadata: leo 57 → 58
  16.595185  c3 copies metadata: leo 57 → 58
  16.595234  c2 copies metadata: leo 57 → 58
  16.595596  c1 commits metadata: hw 58
  16.595596  c1 orders-0: isr 1,3 → 1,2,3
  16.596091    -- The partition is back online, with its record intact.
