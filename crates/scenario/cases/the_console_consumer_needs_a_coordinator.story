# The tool joins a group of its own, and __consumer_offsets needs three brokers. With --partition it needs no group.
# Source: ConsoleConsumerOptions.buildConsumerProps, AutoTopicCreationManager.
cluster brokers=1
topic orders assignment=1
produce orders A
settle
begin
kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning
expect console-consumer received=0
kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning --partition 0
expect printed-line A
