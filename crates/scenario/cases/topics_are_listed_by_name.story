# kafka-topics --list sorts by name, and shows internal topics unless told not to.
# Source: TopicCommand.listTopics, getTopics.
cluster brokers=1
topic payments
topic __consumer_offsets
topic Orders
list-topics
expect printed Orders __consumer_offsets payments
list-topics exclude-internal=true
expect printed Orders payments
