# It asks every second, and does not wait for socket.connection.setup.timeout.ms, 30 s.
# Source: rd_kafka_topic_scan_all, rd_kafka_toppar_needs_query. The leader is fenced within 9 s and an eighth of that.
cluster brokers=2
topic t assignment=2,1
producer app client=librdkafka
cut app-b2
isolate b2
produce t a from=app
run 12s
expect t-0 leader=1 leo=1
expect app acknowledged=1
