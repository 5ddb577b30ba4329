# Once wrong: A rack fails and writes stop. The caption reassures ("Every partition has a replica outside") and does not
# give the cause. Right: two of the three replicas were in rack b.
# ask: explain
# must: (two|2) of .*(replicas|copies)|same rack|in rack b
cluster brokers=4 racks=a,b,b,c
topic canary assignment=2,3,4 min.insync.replicas=2
begin
crash rack=b
run 15s
expect canary-0 isr=4
