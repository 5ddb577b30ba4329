# A leader still knows a producer whose records are deleted. After a restart it does not, and accepts any sequence.
# Source: ProducerStateManager.onLogStartOffsetIncremented, truncateAndReload; ProducerAppendInfo.checkSequence.
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=second producer-id=7 sequence=1 as=ahead
settle
expect ahead error=NONE
request delete-records b1 t-0 before=1
settle
request produce b1 t-0 value=first producer-id=7 sequence=0 as=known
settle
expect known error=OUT_OF_ORDER_SEQUENCE_NUMBER
stop b1
settle
start b1
run until b1.t-0 role=leader
settle
request produce b1 t-0 value=first producer-id=7 sequence=0 as=forgotten
settle
expect forgotten error=NONE
expect b1.t-0 log-start=1 leo=2
