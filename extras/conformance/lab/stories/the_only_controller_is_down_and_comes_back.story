# Leaders serve without a controller. One that dies meanwhile is replaced only when the controller is back.
# Source: ClusterControlManager.activate.
cluster brokers=2
topic t assignment=1,2
request produce b1 t-0 value=a{n} count=3 as=first
settle
crash c1
run 1s
request produce b1 t-0 value=b as=without
run 1s
expect without error=NONE base-offset=3
crash b1
# Wait: {"until":"time","for_ms":8000}
run 12s
expect t-0 leader=1 isr=1,2
start c1
run until t-0 leader=2
settle
