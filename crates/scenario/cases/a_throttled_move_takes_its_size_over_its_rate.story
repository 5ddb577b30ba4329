# 30 MB at 1 MB/s. A rate is measured over 11 windows of one second, so the move may be that much early, and pauses
# of replica.fetch.backoff.ms make it late.
# Source: ReplicationQuotaManager.isQuotaExceeded; ReplicationQuotasTest.shouldMatchQuotaReplicatingThroughAnAsymmetricTopology.
cluster brokers=2
topic t assignment=1
produce t k{n} count=30 size=1MB
settle
begin
reassign t-0 replicas=2 throttle=1MB/s
run until t-0 reassigning=false
expect time at=19s..45s
