# The leader is paused for 90 s.
cluster brokers=3
topic to-lone1 assignment=1,2,3 min.insync.replicas=2
topic to-loneall assignment=1,2,3 min.insync.replicas=2
topic to-steady1 assignment=1,2,3 min.insync.replicas=2
topic to-steadyall assignment=1,2,3 min.insync.replicas=2
# Ten leader changes warm the JVMs up.
reassign plan to-lone1-0=2,3,1 to-loneall-0=2,3,1 to-steady1-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-lone1-0=3,1,2 to-loneall-0=3,1,2 to-steady1-0=3,1,2 to-steadyall-0=3,1,2
elect preferred
settle
reassign plan to-lone1-0=1,2,3 to-loneall-0=1,2,3 to-steady1-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-lone1-0=2,3,1 to-loneall-0=2,3,1 to-steady1-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-lone1-0=3,1,2 to-loneall-0=3,1,2 to-steady1-0=3,1,2 to-steadyall-0=3,1,2
elect preferred
settle
reassign plan to-lone1-0=1,2,3 to-loneall-0=1,2,3 to-steady1-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-lone1-0=2,3,1 to-loneall-0=2,3,1 to-steady1-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-lone1-0=1,2,3 to-loneall-0=1,2,3 to-steady1-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
reassign plan to-lone1-0=2,3,1 to-loneall-0=2,3,1 to-steady1-0=2,3,1 to-steadyall-0=2,3,1
elect preferred
settle
reassign plan to-lone1-0=1,2,3 to-loneall-0=1,2,3 to-steady1-0=1,2,3 to-steadyall-0=1,2,3
elect preferred
settle
producer lone1 acks=1
producer loneall acks=all
producer steady1 acks=1
producer steadyall acks=all
produce to-lone1 warm-up from=lone1
produce to-loneall warm-up from=loneall
produce to-steady1 warm-up from=steady1
produce to-steadyall warm-up from=steadyall
settle
begin
produce to-steady1 k{n} rate=15 count=1545 from=steady1
produce to-steadyall k{n} rate=15 count=1545 from=steadyall
run 3s
pause b1
produce to-lone1 A from=lone1
produce to-loneall A from=loneall
run 90s
resume b1
run 20s
settle
