# ask: explain
# must: min.insync.replicas is now 1, so that it doesn't exceed the number of replicas
# These are the lines of free play's *Fewer replicas*.
cluster brokers=3
topic orders assignment=1,2 min.insync.replicas=2
begin
config topic orders min.insync.replicas=1
reassign plan orders-0=1
run 1s
expect orders-0 replicas=1 isr=1
