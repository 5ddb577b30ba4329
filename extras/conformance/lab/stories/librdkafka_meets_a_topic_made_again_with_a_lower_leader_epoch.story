# A topic whose leader has changed is deleted, and created again with another leader and epoch 0.
cluster brokers=2
topic t assignment=1,2
reassign t-0 replicas=2
settle
producer p client=librdkafka message.timeout.ms=8000
produce t a from=p
settle
delete-topic t
settle
topic t assignment=1
produce t b from=p
settle
