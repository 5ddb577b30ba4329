# librdkafka's producer allows it by default.
cluster brokers=1 auto.create.topics.enable=true
producer p client=librdkafka
produce t a from=p
run until p acknowledged=1
expect t-0 log=a
