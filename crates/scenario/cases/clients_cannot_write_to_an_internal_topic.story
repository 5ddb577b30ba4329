# A broker refuses Produce and DeleteRecords for Kafka's own topics, even as a follower.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1,2
request produce b1 __consumer_offsets-0 key=a as=leader
request produce b2 __consumer_offsets-0 key=a as=follower
request delete-records b2 __consumer_offsets-0 as=deletion
settle
expect leader error=INVALID_TOPIC_EXCEPTION
expect follower error=INVALID_TOPIC_EXCEPTION
expect deletion error=INVALID_TOPIC_EXCEPTION
