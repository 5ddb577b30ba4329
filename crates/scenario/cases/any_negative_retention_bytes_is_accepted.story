# retention.bytes has no lower bound. Source: LogConfig; observed on 4.3.1.
cluster brokers=1
begin
kafka-topics --create --topic keep --replica-assignment 1 --config retention.bytes=-2
expect printed-line "Created topic keep."
