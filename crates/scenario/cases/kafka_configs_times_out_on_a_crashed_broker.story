# kafka-configs asks each broker for its own settings, and gives up after 30 s.
# Source: ConfigCommand.describeResourceConfig, getResourceConfig.
cluster brokers=3
topic orders assignment=1,2,3
begin
crash b3
kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type brokers
expect printed "Dynamic configs for broker 1 are:" "Dynamic configs for broker 2 are:" "Dynamic configs for broker 3 are:" "Error while executing config command with args '--bootstrap-server localhost:9092 --describe --entity-type brokers'" "java.util.concurrent.TimeoutException"
# Once it is fenced, it is no longer listed. With --all, the tool doesn't look at that list.
run 15s
kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type brokers --entity-name 3
expect printed "The broker '3' doesn't exist and doesn't have dynamic config."
kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type brokers --entity-name 3 --all
expect printed "# Only the settings that the model has are listed." "All configs for broker 3 are:" "Error while executing config command with args '--bootstrap-server localhost:9092 --describe --entity-type brokers --entity-name 3 --all'" "java.util.concurrent.TimeoutException"
