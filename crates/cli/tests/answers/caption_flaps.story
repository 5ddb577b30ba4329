# Once wrong: Two brokers copy at once, and the caption switches between them again and again. Right: one caption that
# names both.
# ask: explain
# must-not: (You asked to move[\s\S]*?){10}
# must: Brokers 2 and 3 are still copying
cluster brokers=3
topic big assignment=1
produce big b{n} count=30 size=1MB
settle
bandwidth b1 10MB/s
begin
reassign big-0 replicas=1,2,3
run 10s
expect big-0 reassigning=false
