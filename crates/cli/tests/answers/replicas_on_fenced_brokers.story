# Once wrong: Three copies are accepted with two live brokers, and nothing says why. Right: broker 3 is fenced but still
# registered, and the placer uses such brokers last.
# ask: explain
# must: fenced|registered
cluster brokers=3
stop b3
run 15s
begin
topic wide replication-factor=3
run 1s
expect wide-0 replicas=1,2,3 isr=1,2
