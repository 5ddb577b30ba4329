# Each of librdkafka's other hashing partitioners places keys, also an empty one.
# Source: librdkafka 2.15, rd_kafka_msg_partitioner.
cluster brokers=1
topic t assignment=1/1/1/1/1
producer p0 client=librdkafka partitioner=murmur2_random
produce t key=k{n} value=murmur2_random count=6 from=p0
settle
producer p1 client=librdkafka partitioner=fnv1a_random
produce t key=k{n} value=fnv1a_random count=6 from=p1
settle
producer p2 client=librdkafka partitioner=consistent
produce t key=k{n} value=consistent count=6 from=p2
settle
producer p3 client=librdkafka partitioner=murmur2
produce t key=k{n} value=murmur2 count=6 from=p3
settle
producer p4 client=librdkafka partitioner=fnv1a
produce t key=k{n} value=fnv1a count=6 from=p4
settle
produce t key="" value=empty from=p0
settle
produce t key="" value=empty from=p2
settle
produce t key="" value=empty from=p4
settle
