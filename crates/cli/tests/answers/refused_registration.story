# Once wrong: A restarted broker is refused. `why` says that it "sends its next heartbeat", and never names the error in
# the broker's log. Right: it is not registered, so it sends BrokerRegistration again; the answer was
# DUPLICATE_BROKER_REGISTRATION.
# ask: why b1
# must: DUPLICATE_BROKER_REGISTRATION
# must-not: will send its next heartbeat
cluster brokers=3
topic orders assignment=1,2,3
begin
stop b1
run until b1 state=down
start b1
run 3s
expect b1 state=starting
