# After a heartbeat that failed a stopping broker waits a whole heartbeat interval before the next.
# Source: BrokerLifecycleManager.scheduleNextCommunicationAfterFailure (never immediately after a failure)
cluster brokers=2
topic first assignment=2,1
begin
run 100ms
hold b1-c1:heartbeat
run 2500ms
stop b1
run 4400ms
release b1-c1:heartbeat
run 900ms
# The heartbeat of 2.0 s is given up at 4.0 s (observed on 4.3.1); the next goes out at 6.0 s and arrives at 7.0 s.
expect b1 state=down
run 1s
expect b1 state=down
