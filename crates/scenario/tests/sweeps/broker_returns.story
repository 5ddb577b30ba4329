# The only replica is paused and goes on at any moment. The producer waits two seconds for its answer, and does not retry.
cluster brokers=1
topic orders assignment=1
producer shop acks=1 retries=0 request.timeout.ms=2000
produce orders A from=shop
settle
begin
pause b1
produce orders B from=shop
sweep "The broker goes on" over=2500ms
resume b1
settle

# linger.ms (5 ms) and request.timeout.ms, which the sender's sleep overruns by 2 ms, less the way of the answer
expect outcomes safe 2006ms..2008ms failed
