# A topic is described after one broker got its own default.
cluster brokers=2
topic t assignment=1,2 retention.ms=3600000
begin
kafka-configs.sh --bootstrap-server localhost:9092 --alter --broker 1 --add-config log.retention.ms=7200000
kafka-configs.sh --bootstrap-server localhost:9092 --describe --topic t
