# Once wrong: A replica moves between two disks of one broker, and one of the disks fails. Not modelled on 3.6. `run`
# remarks
# on it, but `explain` says "The move is complete". Right: say that nothing was moved.
# ask: explain
# must-not: The reassignment is complete
# must: Nothing was moved
# must: log_dirs are not modelled
cluster brokers=3 kafka=3.6
topic status assignment=1,2,3
begin
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"status","partition":0,"replicas":[1,2,3],"log_dirs":["/data-1","any","any"]}]}'
