# The fourth record does not fit. It halts the leader, and its retries halt the next two leaders. With more space the brokers
# start again and have all their records.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=1
capacity b1 b2 b3 3800KB
producer app

produce t k{n} count=3 size=1MB from=app
settle
produce t last size=1MB from=app
run 45s
expect t-0 leader=none
expect b1 state=down disk=full
expect b2 state=down disk=full
expect b3 state=down disk=full
expect b1.t-0 leo=3
expect b3.t-0 leo=3
capacity b1 b2 b3 off
start b3
run until app acknowledged=4
start b1
run until t-0 isr=1,3
expect b1.t-0 leo=4
