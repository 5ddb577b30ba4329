# A restarted broker accepts connections long before it has caught up. A readiness probe that only checks the port lets the next broker stop too early.
# Source: BrokerServer.startup (enableRequestProcessing); Partition.maybeExpandIsr; Partition.appendRecordsToLeader.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer linger.ms=0
produce orders value=o0 size=1MB from=producer
settle
bandwidth b3 400KB/s only=network
run 6s
begin
say start "Three brokers are running, and all of them are in sync." "Kubernetes will restart their pods one at a time, moving on as soon as the previous pod has opened its port."
focus orders-0
run 20ms
stop b3
run until b3 state=down
produce orders value=o{n} first=1 count=6 size=1MB from=producer
run until producer acknowledged=7
say away "Six records are written while broker 3 is down." "Each record is 1 MB. Two replicas are in sync, which is just enough to satisfy min.insync.replicas."
focus orders-0 b3
expect orders-0 isr=1,2
run 10s
start b3
run until b3 state=running
say ready "Broker 3 is running again, but it is far behind." "Here, Kubernetes considers a pod ready as soon as its port is open. At 400 KB per second, broker 3 will be out of sync for about 15 more seconds."
focus orders-0 b3 isr
show for 1s
expect b3.orders-0 backlog=6MB..6.001MB
run 2s
stop b2
run until b2 state=down
say next "Broker 2 is stopped next, leaving only one replica in sync." "Brokers 1 and 3 are running, so Kubernetes thinks all is well. But broker 3 is still six records behind."
focus orders-0 b2 b3 isr
expect b1.orders-0 isr=1
expect b3 state=running
ask write "Brokers 1 and 3 are running. What happens to the next record?"
answer right "It is rejected for now" "orders-0 leo=7" "Only in-sync replicas count towards min.insync.replicas, and broker 3 isn't in sync yet."
answer wrong "It is acknowledged" "producer acknowledged=8" "It would be acknowledged if broker 3 had caught up first." replace="run 2s" with="run 20s"
answer wrong "Broker 1 stores it, and the producer waits" "orders-0 leo=8 hw=7" "With acks=all, a leader with too few in-sync replicas doesn't store the record at all."
run 100ms
produce orders value=o7 from=producer
run 3s
reveal
say refused "Record H is rejected, and the producer keeps retrying." "Writes need two in-sync replicas, and broker 3 is still catching up."
focus orders-0 b3 producer
expect orders-0 leo=7 isr=1
run until producer acknowledged=8
say end "Broker 3 has caught up, and H is finally written." "An open port tells you nothing about the state of the replicas. Restart the next broker only when no partition is under-replicated."
focus orders-0@7 b3 producer
expect orders-0 isr=1,3
expect producer latency=10s..16s
run 20ms
