# The tool sends its request once, and the broker drops it after a minute. A majority that returns just after that creates nothing.
cluster brokers=1 controllers=3
topic t assignment=1
begin
crash c1 c2 c3
topic late assignment=1 as=creation
run 62s
print creation
start c2 c3
run until quorum state=active
run 5s
list-topics
expect quorum topics=t
