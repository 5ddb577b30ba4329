# log.segment.delete.delay.ms is a dynamic setting. Source: DynamicBrokerConfig; observed on 4.3.1.
cluster brokers=1
begin
kafka-configs --alter --entity-type brokers --entity-default --add-config log.segment.delete.delay.ms=1000
expect printed-line "Completed updating default config for brokers in the cluster."
