# Its fetch is answered with OFFSET_OUT_OF_RANGE. It empties its log and continues at the leader's log start offset.
# Source: AbstractFetcherThread.fetchOffsetAndTruncate (truncateFullyAndStartAt).
cluster brokers=2
topic t assignment=1,2 segment.bytes=1048576 retention.bytes=2000000
produce t k0 size=1MB
settle
stop b2
settle
begin
produce t k{n} first=1 count=4 size=1MB
run until t-0 log-start=3
expect b2.t-0 log=k0
start b2
run until t-0 isr=1,2
expect b2.t-0 log-start=3 log=k3,k4
