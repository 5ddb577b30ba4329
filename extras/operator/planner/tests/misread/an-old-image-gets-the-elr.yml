x-shared: &shared
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@node1:9093,2@node2:9093,3@node3:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
services:
  node1:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      <<: *shared
      KAFKA_NODE_ID: 1
    volumes:
      - ./node1:/var/lib/kafka/data
  node2:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      <<: *shared
      KAFKA_NODE_ID: 2
    volumes:
      - ./node2:/var/lib/kafka/data
  node3:
    image: confluentinc/cp-kafka:7.6.1
    environment:
      <<: *shared
      KAFKA_NODE_ID: 3
    volumes:
      - ./node3:/var/lib/kafka/data
