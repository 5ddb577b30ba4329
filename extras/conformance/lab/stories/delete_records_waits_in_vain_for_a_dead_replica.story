# The replica's broker is fenced while the request waits, and nothing looks at the request again.
# Source: Partition.updateFollowerFetchState.
cluster brokers=3
topic t assignment=1,2,3
request produce b1 t-0 value=a{n} count=3 as=first
settle
crash b3
# Act: {"do":"delete_records","partition":"t-0","to":1,"before":2,"timeout_ms":12000}
run 20s
expect t-0 isr=1,2
