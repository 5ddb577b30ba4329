# With kraft.version=0 no voter can be removed.
# Source: RemoveVoterHandler.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
remove-voter c3 as=removal
settle
expect removal error=UNSUPPORTED_VERSION message="Cluster doesn't support removing voter because the kraft.version feature is 0"
