# Each of these sentences is true after the same act in another run.
# ask: explain
# must-not: can now catch up
# must-not: delivers any waiting messages
# must-not: Each broker applies
# must-not: consumers skip them
# must-not: is unaffected
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer app transactional.id=app
run 2s
begin
cut b1-b2
run 1s
slow b1-b2 by=0ms
run 1s
hold b1-b2
run 1s
heal b1-b2
run 1s
release b1-b2
run 1s
config topic orders unclean.leader.election.enable=true retention.ms=100000
run 1s
rule fetch-names-aborted off
transaction begin app
produce orders A from=app
run 1s
transaction abort app
run 1s
transaction begin app
produce orders B from=app
run 1s
close app
run 1s
rule commit-needs-majority off
run 1s
