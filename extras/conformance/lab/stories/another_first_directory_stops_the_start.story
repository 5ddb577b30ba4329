# The metadata log is in the first of log.dirs. A broker whose old first directory is now another one refuses to start.
# Kafka exits with "Found unexpected metadata location in data directory".
cluster brokers=2 log.dirs=/data/1,/data/2
topic orders assignment=1,2
produce orders A
settle
stop b1
settle
config process b1 log.dirs=/data/2,/data/1
start b1
run 2s
expect b1 state=down
expect orders-0 isr=2
config process b1 log.dirs=/data/1,/data/2
start b1
run until orders-0 isr=1,2
