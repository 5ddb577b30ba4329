# by_duration asks for the first record of the last five seconds. While there is none the consumer has no position.
# Source: AutoOffsetResetStrategy.timestamp, OffsetFetcherUtils.handleListOffsetResponse
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=old{n} count=3
run 10s
consumer late auto.offset.reset=by_duration:PT5S request.timeout.ms=2000
consume t-0 from=99 by=late
run 1s
request produce b1 t-0 value=new
run 2s
print late
expect printed "new"
