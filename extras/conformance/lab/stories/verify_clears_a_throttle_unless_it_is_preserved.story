# The throttle stays while the move is in progress, and after --verify --preserve-throttles. A plain --verify clears it.
cluster brokers=3
topic t assignment=1,2

produce t k{n} count=4 size=1MB
settle
reassign t-0 replicas=1,3 throttle=10KB/s as=slow
print slow
reassign verify t-0=1,3
describe-configs topics t
describe-configs brokers 3
reassign t-0 replicas=1,3 throttle=50MB/s as=fast
print fast
run until t-0 isr=1,3
settle
reassign verify t-0=1,3 preserve-throttles=true
describe-configs topics t
config broker b2 leader.replication.throttled.rate=7000 follower.replication.throttled.rate= as=changed
print changed
describe-configs brokers 2
reassign verify t-0=1,3
expect printed-line "Clearing broker-level throttles on brokers 1,2,3"
describe-configs topics t
describe-configs brokers 2

# --cancel clears a throttle too.
reassign t-0 replicas=1,2 throttle=10KB/s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --cancel --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}'
describe-configs topics t
describe-configs brokers 1
