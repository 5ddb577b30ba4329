# An open transaction holds back the records of every producer.
cluster brokers=3 transaction.state.log.num.partitions=1
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
producer producer-2 transactional.id=producer-2
consumer consumer isolation.level=read_committed
consume orders-0
run until consumer received=1
settle

begin
challenge "Keep a committed record from the consumer without breaking anything." "The consumer uses read_committed. A second, transactional producer writes to the same partition. Wait a second after each move." shortest=true
move "produce orders value=new" "Send a plain record" limit=1 mistake="A transaction only holds back what comes after its first record in this partition. An empty transaction blocks nothing."
move "transaction begin producer-2" "Begin a transaction" limit=1
move "produce orders value=held from=producer-2" "Send a record in the transaction" limit=1
move "transaction commit producer-2" "Commit the transaction" limit=1 mistake="A transaction only holds records back while it is open, and it can't be committed before it has begun."
goal "The plain record is acknowledged" "producer acknowledged=2.."
goal "It has been acknowledged for 20 seconds" "producer acknowledged=2.. and consumer received=1" for=20s
goal never "The consumer has not read it yet" "consumer received=2.."
goal never "producer-2 gets no error" "not producer-2 exception=none"
hint "A read_committed consumer stops at the first record of a transaction that is still open."
hint "The transaction's record has to be in the log first. Wait a second before you send the plain one."
solution "transaction begin producer-2; produce orders value=held from=producer-2; run 1s; produce orders value=new; run 22s"
trap "produce orders value=new; run 1s; transaction begin producer-2; produce orders value=held from=producer-2"
closing "A read_committed consumer stops at the last stable offset, where the oldest open transaction starts. Every later record has to wait, no matter who wrote it, until that transaction ends or times out."
