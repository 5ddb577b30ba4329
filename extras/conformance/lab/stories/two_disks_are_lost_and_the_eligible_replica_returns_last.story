# A follower stops, the other follower and the leader lose their disks. The one with the records comes back last.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=3
produce t a{n} count=3
settle
expect t-0 leader=1 epoch=0 replicas=1,2,3 isr=1,2,3 leo=3 hw=3 log=a0,a1,a2
stop b3
settle
expect t-0 leader=1 epoch=0 replicas=1,2,3 isr=1,2 elr=3 leo=3 hw=3 log=a0,a1,a2
lose-disk b2
settle
expect t-0 leader=1 epoch=0 replicas=1,2,3 isr=1 elr=2,3 leo=3 hw=3 log=a0,a1,a2
lose-disk b1
settle
expect t-0 leader=none epoch=1 replicas=1,2,3 isr=none elr=1,2,3
hold b2>c1:forwarding
start b2
run until b2 state=running
release all
settle
expect t-0 leader=none epoch=1 replicas=1,2,3 isr=none elr=1,3
start b3
settle
expect t-0 leader=3 epoch=2 replicas=1,2,3 isr=2,3 elr=1 leo=3 hw=3 log=a0,a1,a2
start b1
settle
expect t-0 leader=3 epoch=2 replicas=1,2,3 isr=1,2,3 leo=3 hw=3 log=a0,a1,a2
