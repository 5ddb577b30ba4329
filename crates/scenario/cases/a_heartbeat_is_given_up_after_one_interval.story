# The heartbeat of 2 s is given up at 4 s. The next waits until 6 s, though a stop was asked for meanwhile.
# Source: BrokerServer.startup (the channel's time-out), BrokerLifecycleManager.scheduleNextCommunicationAfterFailure
cluster brokers=2
topic t assignment=2,1
begin
run 100ms
cut b1-c1:heartbeat
run 2500ms
stop b1
run 1600ms
heal b1-c1:heartbeat
run 1600ms
expect t-0 isr=1,2
run 400ms
expect t-0 isr=2
