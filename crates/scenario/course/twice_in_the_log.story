# Without idempotence, a retry after a lost response is stored as a new record.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer enable.idempotence=false
produce orders value=old
settle
run 6s
consume orders-0
run until consumer received=1

begin
challenge "Send one record and have it stored twice." "The producer uses acks=all and retries, but idempotence is off." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="Once a producer has its acknowledgement, it never resends the record."
move "crash b1" "Crash broker 1" limit=1 mistake="A retry is only a duplicate if the next leader already has the first attempt."
move "lose producer>b1" "Lose the producer's next request" limit=1 mistake="A lost request never reaches the log, so the retry is the only copy."
move "lose b1>producer" "Lose the next response to the producer" limit=1
move "lose b1>consumer" "Lose the next response to the consumer" limit=1 mistake="The consumer just fetches the same offset again, which doesn't write anything."
goal "The log has the record twice" "producer duplicated=1.."
goal "The consumer reads it twice" "consumer duplicated=1.."
hint "A producer that gets no response sends the record again."
hint "The first attempt has to be written without the producer finding out. Set that up before you send."
solution "lose b1>producer; produce orders value=new; run 3s"
trap "lose producer>b1; produce orders value=new"
closing "The producer can't tell a lost request from a lost response. With idempotence, which is the default, it numbers its batches so that the leader recognises the retry."
