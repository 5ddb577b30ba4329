# A renamed log is removed after log.segment.delete.delay.ms, but not before the first run of the log tasks.
# Source: LogManager.deleteLogs, startupWithConfigOverrides.
cluster brokers=1 log.segment.delete.delay.ms=5000
topic t
topic u
begin
delete-topic t
run until b1 renamed-logs=t-0-delete
run until b1 renamed-logs=none
expect time at=29s..30s
label second
delete-topic u
run until b1 renamed-logs=u-0-delete
run until b1 renamed-logs=none
expect time since=second at=5s..5.1s
