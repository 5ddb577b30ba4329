# The machine is back, so TCP's next retransmission ends the wait long before request.timeout.ms does.
# ask: why shop --at 14.4s
# must: will reset the connection
# must-not: waits? up to (30|60) s
# must-not: joins the ISR
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
consumer audit
produce orders w from=shop
consume orders-0 from=earliest by=audit
run 2s
begin
power-loss b1
run 12s
produce orders k from=shop
run 2s
start b1
run 3s
