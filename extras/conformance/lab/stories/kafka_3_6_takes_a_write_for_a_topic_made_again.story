# On 3.6 Java's producer writes to a topic that was created again, by its name and without a retry.
cluster brokers=1 kafka=3.6
topic t assignment=1
producer p retries=0
produce t a count=1 rate=10 from=p
settle
delete-topic t
settle
topic t assignment=1
produce t b count=1 rate=10 from=p
settle
expect p acknowledged=2 failed=0
expect t-0 log=b
