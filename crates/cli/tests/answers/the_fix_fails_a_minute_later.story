# Broker 2 halted because it cannot reach the controller, and the link is still cut.
# Expected: reconnect the link, then start the broker.
# ask: why b2
# must: To fix this, reconnect the link between broker 2 and controller 1, then start broker 2
# must-not: To fix this, start broker 2 again\.
cluster brokers=3
topic orders assignment=1,2,3
crash b2
run 12s
begin
cut b2-c1
start b2
run 70s
expect b2 state=down
