# During an election kafka-metadata-quorum waits, and then describes the new leader.
# Source: NodeToControllerRequestThread.handleResponse.
cluster brokers=3 controllers=3
begin
stop active
describe-quorum status
expect printed-line "LeaderEpoch:            2"
