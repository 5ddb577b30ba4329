# The producer gives up and is closed while the controller is down. The broker keeps asking, and the topic is created later.
cluster brokers=1 auto.create.topics.enable=true
producer p max.block.ms=3000 acks=1
stop c1
run 1s
produce t a from=p
run 5s
expect p failed=1
close p
run 1s
start c1
run until t-0 leader=1
settle
expect t-0 leader=1 leo=0
