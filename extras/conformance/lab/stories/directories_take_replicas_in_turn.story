# Each new log goes to the directory with the fewest, leaders first, and is then reported to the controller.
cluster brokers=2 log.dirs=/data/1,/data/2,/data/3
topic t assignment=1,2/2,1/1,2/2,1
topic orders assignment=1/1/1/1/1
produce t a partition=0
settle
kafka-log-dirs.sh --bootstrap-server localhost:9092 --describe
