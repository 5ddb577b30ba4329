# Only the partition in the failed directory gets another leader.
cluster brokers=2 log.dirs=/data/1,/data/2
topic s assignment=1,2
topic t assignment=1,2
produce t a
run 1s
fail-disk b1 /data/2
settle
expect s-0 leader=1 isr=1,2
expect t-0 leader=2 isr=2
request produce b1 t-0 key=x as=refused
request fetch b1 t-0 offset=0
settle
expect refused error=KAFKA_STORAGE_ERROR
kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
