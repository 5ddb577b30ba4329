# Three controllers: creating a topic times out without a majority. A voter returns, the longer log wins, and the topic exists.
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
list-topics
start c3
run until quorum state=active
settle
expect c3 ActiveControllerCount=0
expect quorum topics=late,t
list-topics
describe late
