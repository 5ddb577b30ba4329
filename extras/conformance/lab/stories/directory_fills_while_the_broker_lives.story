# A full disk takes only its own directory offline.
cluster brokers=2 log.dirs=/data/1,/data/2
topic s assignment=1,2
topic t assignment=1,2
capacity b1 1MB dir=/data/2
request produce b1 t-0 key=a size=600KB
settle
request produce b1 t-0 key=b size=600KB as=second
settle
expect second error=KAFKA_STORAGE_ERROR
expect s-0 leader=1
expect t-0 leader=2 log=a
