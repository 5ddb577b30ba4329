# Nodes that wait for their quorum register in any order. Broker 2 has lost records, and orders allows unclean elections.
# ask: why
# must: start broker \d again, then broker \d, then broker 2\b
cluster brokers=3 seed=791 controllers=3 kraft.version=1 process.roles=broker,controller  eligible.leader.replicas.version=1 replica.fetch.wait.max.ms=8000 metadata.max.idle.interval.ms=8000
producer careful
producer eager acks=1
topic orders assignment=3,2,1 min.insync.replicas=1 unclean.leader.election.enable=true
produce orders key=k{n} count=2 from=careful
produce orders key=e from=eager
topic audit assignment=1,2,3 min.insync.replicas=2 unclean.leader.election.enable=false
produce audit key=k{n} count=2 from=careful
produce audit key=e from=eager
topic clicks assignment=3,1 min.insync.replicas=1 unclean.leader.election.enable=false
produce clicks key=k{n} count=2 from=careful
produce clicks key=e from=eager
run 1s
begin
lose-disk b2
run 1s
produce clicks key=k{n} count=2 from=careful
run 1s
start c2
run 1s
produce clicks key=k{n} count=2 from=eager
run 1s
crash c1 b3
run 12s
produce audit key=k{n} count=2 from=eager
run 1s
power-loss b2
run 12s
produce audit key=k{n} count=2 from=careful
run 1s
