# After an unclean shutdown, a broker rereads everything it hadn't flushed before it serves requests again. After a clean shutdown, it skips that step.
# Source: LogLoader.recoverLog; LogManager.loadLogs; BrokerLifecycleManager (RECOVERY); CleanShutdownFileHandler.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop linger.ms=0
produce orders o{n} count=8 size=1MB from=shop
settle
bandwidth b2 b3 400KB/s only=disk
run 6s
begin
say start "Brokers 2 and 3 each hold eight records on a slow disk." "That is 8 MB, on a disk that reads 400 KB per second. Both will be restarted, broker 2 after a clean shutdown and broker 3 after a crash."
focus orders-0 b2 b3
expect b3 disk-used=8MB..8.001MB
run 20ms
stop b2
run until b2 state=down
say stopped "Broker 2 has flushed its whole log and shut down." "This is a clean shutdown, so the broker can trust its log the next time it starts."
focus orders-0 b2 disks
expect b2.orders-0 flushed=8
run 10s
label clean
start b2
run until orders-0 isr=1,2,3
say quick "Broker 2 is back in sync." "After a clean shutdown, it doesn't need to reread its log, so the restart took only seconds."
focus orders-0 b2
show until b1.orders-0 isr=1,2,3
expect time since=clean at=0s..3s
run 1s
crash b3
say crashed "Broker 3 crashes without having flushed any of its log." "It is out of the ISR, though the leader doesn't know yet. A crash can interrupt a write halfway, so broker 3 can't be sure which records are intact."
focus orders-0 b3 disks
show until orders-0 isr=1,2
expect b3.orders-0 leo=8 flushed=0
run 11s
label unclean
start b3
run until b3 disk=recovering
say recovering "Broker 3 is starting, but has to recover its log first." "Log recovery rereads every log file that wasn't completely flushed. Broker 3 still has 6 MB of its 8 MB to read."
focus orders-0 b3
show for 5s
run 12s
say waiting "Broker 3 is still recovering and can't serve requests." "It stays fenced, so the partition is one in-sync replica short. If it crashed again now, recovery would have to start over."
focus orders-0 b3 isr
expect b3 disk=recovering state=fenced
expect orders-0 isr=1,2
run until orders-0 isr=1,2,3
say end "Broker 3 has recovered its log and is back in sync." "That took 9 more seconds, or 20 in total for 8 MB at 400 KB/s. A real broker may have to read up to 1 GB per partition, so give shutdowns time to finish."
focus orders-0 b3
show until b1.orders-0 isr=1,2,3
expect time since=unclean at=20s..24s
run 20ms
---
   0.000000    -- Brokers 2 and 3 each hold eight records on a slow disk.
   0.020000  > stop b2
   0.020475  c1 orders-0: isr 1,2,3 → 1,3
   0.020475  c1 fences b2
   0.020855  b2 stops
   0.020855    -- Broker 2 has flushed its whole log and shut down.
   9.125904  c1 fences b2
  10.020855  > start b2
  10.020855  b2 starts
  10.021330  c1 registers b2, broker epoch 17
  10.021710  b2 is follower of orders-0 in epoch 0: leo 8, hw 8
  10.021710  b2 (follower) orders-0: hw 0 → 8
  10.033895  c1 unfences b2
  10.522880  b1 asks for isr 1,3 → 1,2,3 of orders-0
  10.523333  c1 orders-0: isr 1,3 → 1,2,3
  10.523333    -- Broker 2 is back in sync.
  11.523333  > crash b3
  11.523333  b3 crashes
  11.523333    -- Broker 3 crashes without having flushed any of its log.
  21.510904  c1 orders-0: isr 1,2,3 → 1,2
  21.510904  c1 fences b3
  22.523333  > start b3
  22.523333  b3 starts
  22.523749  c1 registers b3, broker epoch 22
  22.524082  b3 recovers its logs: 8.000672MB to scan
  22.524082    -- Broker 3 is starting, but has to recover its log first.
  34.524082    -- Broker 3 is still recovering and can't serve requests.
  42.525762  b3 is follower of orders-0 in epoch 0: leo 8, hw 8
  42.525762  b3 (follower) orders-0: hw 0 → 8
  42.525762  b3 has recovered its logs
  42.526178  c1 unfences b3
  43.026471  b1 asks for isr 1,2 → 1,2,3 of orders-0
  43.026924  c1 orders-0: isr 1,2 → 1,2,3
  43.026924    -- Broker 3 has recovered its log and is back in sync.
