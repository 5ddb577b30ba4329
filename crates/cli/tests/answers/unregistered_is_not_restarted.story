# From bitnami/containers issue 54066. Broker 1 is out of the ISR because it was unregistered; it never restarted.
# ask: why b1
# must: not in the ISR\?\s+Broker 1 isn't registered
# must: will reject its heartbeats
# must-not: around a restart
cluster brokers=3 controllers=3 process.roles=broker,controller
topic t assignment=1,2,3
producer p
produce t a from=p
settle
begin
unregister b1
run 10s
produce t b from=p
run 20s
