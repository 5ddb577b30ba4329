# Three controllers: a minority logs a topic and dies. The others elect a leader without it, and the tail is truncated on return.
# The long fetch time-out lets the tool reach the leader before it steps down.
cluster brokers=1 controllers=3 controller.quorum.fetch.timeout.ms=4000 broker.session.timeout.ms=20000
topic t assignment=1 as=first
print first
request produce b1 t-0 value=a acks=all as=p1
settle
begin
crash c2 c3
topic late assignment=1 as=creation
run 100s
print creation
expect quorum state=no-majority topics=t
expect c1 uncommitted-topics=late
crash c1
start c2 c3
run until quorum state=active
settle
topic u assignment=1
settle
expect c1 uncommitted-topics=late
start c1
settle
expect c1 uncommitted-topics=none ActiveControllerCount=0
expect quorum topics=t,u
list-topics
