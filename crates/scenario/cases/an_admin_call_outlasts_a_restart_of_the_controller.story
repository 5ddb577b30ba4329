# The call is sent again until the controller is back; after default.api.timeout.ms it is given up.
# Source: KafkaAdminClient.Call.fail
cluster brokers=1
begin
crash c1
topic early assignment=1 as=first
run 50s
topic late assignment=1 as=second
expect first error=waiting
run 11s
expect first error=disconnected
start c1
run 5s
expect second error=NONE
expect c1 GlobalTopicCount=1
