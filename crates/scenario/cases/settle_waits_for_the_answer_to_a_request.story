# `settle` returns only when the controller's answer has reached the admin client, also if the request changes nothing.
# Source: StripedReplicaPlacer.throwInvalidReplicationFactorIfTooFewBrokers.
cluster brokers=3
begin
topic wide replication-factor=4 as=made
settle
expect made error=INVALID_REPLICATION_FACTOR
