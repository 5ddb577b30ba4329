# With request.required.acks=1 a record is acknowledged, and lost with its leader.
# Source: librdkafka 2.15, CONFIGURATION.md.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka request.required.acks=1
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
settle
crash b1
release all
run until t-0 leader=2
settle
expect p acknowledged=2 failed=0
expect t-0 leo=1
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
