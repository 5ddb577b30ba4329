# After a restart, a group resumes from its last committed offset.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
consumer consumer group.id=billing auto.offset.reset=earliest session.timeout.ms=10000
subscribe orders by=consumer
settle
run until billing.orders-0 saved=1

begin
challenge "Store a record once, but have the application get it twice." "The producer is idempotent. The consumer commits its position every 5 seconds. After a restart, it takes up to 15 seconds to start reading again." shortest=true
move "produce orders value=new" "Send a record" limit=1
move "stop consumer" "Shut down the consumer" limit=1 mistake="A consumer that is shut down commits its position first."
move "crash consumer" "Crash the consumer" limit=1 mistake="The consumer has to crash after it has read the record and before its next commit."
move "crash b1" "Crash broker 1" limit=1 mistake="The consumer keeps its position when the leader changes."
move "start consumer" "Start the consumer" limit=1
goal "The application gets a record twice" "consumer duplicated=1.."
goal "No broker has crashed" "not b1 state=down"
hint "After a restart, a consumer resumes from its group's committed offset."
hint "Crash it after it has read the record and before its next commit. Then start it and wait for it to rejoin the group."
solution "produce orders value=new; run 1s; crash consumer; start consumer; run 20s"
trap "produce orders value=new; run 10s; crash consumer; start consumer"
closing "A committed record and a committed offset are two different things. Whatever a consumer has read since its last commit is redelivered after a crash, no matter what the producer does."
