# Its error does not mention cordoned directories, as that of 4.3 does.
cluster brokers=1 kafka=3.9
begin
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replication-factor 2
