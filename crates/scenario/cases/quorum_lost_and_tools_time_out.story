# Without a majority acks=all and --list work, while --describe, --create, elections and kafka-metadata-quorum time out.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash c2 c3
run 6s
request produce b1 t-0 value=a acks=all as=write
list-topics
expect printed t
# The former leader still answers reads, until it has refused a write.
describe t
expect printed-line "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: "
topic u assignment=1 as=creation
run 200ms
describe t
expect printed "Error while executing topic command : java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.TimeoutException: The request timed out."
describe-quorum
expect printed-line "org.apache.kafka.common.errors.TimeoutException: Call(callName=describeMetadataQuorum, deadlineMs=…, tries=…, nextAllowedTryMs=…) timed out at … after … attempt(s)"
elect preferred t-0 as=election
run 59s
expect write error=NONE
expect creation error=waiting
run 2s
expect creation error=disconnected
print election
expect printed-line "Timeout waiting for election results"
# The broker has dropped the request by now.
start c2
settle
expect quorum state=active topics=t
