# The leader is cut off for 100 s, with a minimum ISR of 1.
cluster brokers=3
topic to-loneall assignment=1,2,3 min.insync.replicas=1
topic to-steadyall assignment=1,2,3 min.insync.replicas=1
# Ten leader changes warm the JVMs up.
reassign plan to-loneall-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-loneall-0=3,1,2 to-steadyall-0=3,1,2
elect preferred
settle
reassign plan to-loneall-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-loneall-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-loneall-0=3,1,2 to-steadyall-0=3,1,2
elect preferred
settle
reassign plan to-loneall-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-loneall-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-loneall-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-loneall-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-loneall-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
producer loneall acks=all
producer steadyall acks=all
produce to-loneall warm-up from=loneall
produce to-steadyall warm-up from=steadyall
settle
begin
produce to-steadyall k{n} rate=15 count=1695 from=steadyall
run 3s
isolate b1
produce to-loneall A from=loneall
run 100s
heal all
run 20s
settle
