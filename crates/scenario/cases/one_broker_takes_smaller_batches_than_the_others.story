# A broker's own message.max.bytes limits what it accepts as a leader, but not what it copies as a follower.
# Source: UnifiedLog.analyzeAndValidateRecords.
cluster brokers=2
topic t assignment=1,2/2,1
kafka-configs --alter --entity-type brokers --entity-name 2 --add-config message.max.bytes=1000
expect printed-line "Completed updating config for broker 2."
settle
request produce b1 t-0 value=a size=2KB as=copied
settle
expect copied error=NONE
expect b2.t-0 leo=1
request produce b2 t-1 value=a size=2KB as=refused
settle
expect refused error=MESSAGE_TOO_LARGE
