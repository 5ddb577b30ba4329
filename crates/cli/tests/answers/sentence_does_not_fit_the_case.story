# The only controller is restarted.
# Right: "The only controller is down", and later "Controller 1 is active again". There are no others.
# ask: explain
# must-not: 1 of the 1|The other controllers replicate
cluster brokers=1 controllers=1
topic orders assignment=1
begin
stop c1
run 3s
start c1
run 10s
expect quorum state=active
