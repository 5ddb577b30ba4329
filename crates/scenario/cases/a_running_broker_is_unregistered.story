# The broker keeps running without a registration, and that violates no invariant.
# Source: ReplicationControlManager.unregisterBroker.
cluster brokers=3
topic t assignment=1,2,3
begin
unregister b3
run 10s
expect t-0 isr=1,2
