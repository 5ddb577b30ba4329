# With broker 3 down, stopping broker 2 makes the partitions refuse writes that `highwater plan` foretells.
# Source: Partition.appendRecordsToLeader. The planner's tests read what `describe` printed in the recording.
cluster brokers=4
topic orders assignment=1,2,3/2,3,4/3,4,1/2,4,1 min.insync.replicas=2
begin
stop b3
settle
describe orders
stop b2
settle
request produce b1 orders-0 value=x as=to-0
request produce b4 orders-1 value=x as=to-1
request produce b4 orders-2 value=x as=to-2
request produce b4 orders-3 value=x as=to-3
settle
expect to-0 error=NOT_ENOUGH_REPLICAS
expect to-1 error=NOT_ENOUGH_REPLICAS
expect to-2 error=NONE
expect to-3 error=NONE
