# A broker's own default for topics applies to its replicas, wins over the cluster-wide one, and loses to a topic's setting.
# A follower's retention does not move the leader's log start. Source: DynamicLogConfig.updateLogsConfig.
cluster brokers=2 log.retention.check.interval.ms=1000 log.initial.task.delay.ms=0
topic t assignment=1,2
topic kept assignment=1,2 retention.bytes=-1
request produce b1 t-0 value=a
request produce b1 kept-0 value=a
settle
config cluster log.retention.bytes=1000000
settle
config broker b2 log.retention.bytes=0
run 5s
expect b1.t-0 log-start=0
expect b2.t-0 log-start=1
expect b2.kept-0 log-start=0
config broker b2 log.retention.bytes=
run 2s
request produce b1 t-0 value=b
run 5s
expect b2.t-0 log-start=1 leo=2
