# A restarted broker takes up its old roles as soon as it has the metadata, while its old session still keeps it from registering.
# Source: BrokerServer.startup; observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=2,1,3
begin
crash b2
start b2
run 1s
expect b2 state=starting
expect b2.t-0 role=leader epochs=0@0
request produce b2 t-0 value=a acks=1 as=write
run 1s
expect write error=disconnected
