# Observed on 4.3.1: the tool waits for the election, and prints the offset.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
begin
crash b1
kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders
expect printed orders:0:1
# It has waited on a clone, so the run is still before the election.
expect orders-0 leader=1
