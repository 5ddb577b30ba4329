# No topic can have the name of the metadata log. Source: ControllerApis.createTopics; observed on 4.3.1.
cluster brokers=1
begin
kafka-topics --create --topic __cluster_metadata
expect printed-line "Error while executing topic command : Creation of internal topic __cluster_metadata is prohibited."
