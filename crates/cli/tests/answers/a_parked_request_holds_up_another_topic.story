# With five requests in flight, the write to "healthy" still waits for the response to the parked one before it.
# Broker 4 has no parked request, and rejects its write.
# Source: SocketServer mutes a connection until it has sent the response to its current request.
# ask: why
# must: Writes to 3 partitions are waiting or being rejected
# must: The writes to healthy-0 are only stuck behind another partition's write on the same connection
# must-not: lowering min.insync.replicas[^.]*healthy
cluster brokers=4
topic healthy assignment=1,3 min.insync.replicas=2
topic short assignment=1,2/4,2 min.insync.replicas=2
producer till
produce healthy first from=till
produce short first partition=0 from=till
settle
begin
crash b2
produce short parked partition=0 from=till
run 12s
produce healthy behind from=till
produce short rejected partition=1 from=till
run 5s
expect healthy-0 hw=1
