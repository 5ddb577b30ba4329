x-shared: &shared
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@node1:9093,2@node2:9093,3@node3:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
services:
  node1:
    image: apache/kafka:4.1.0
    environment:
      <<: *shared
      KAFKA_NODE_ID: 1
    volumes:
      - ./node1:/var/lib/kafka/data
  node2:
    image: apache/kafka:4.1.0
    environment:
      <<: *shared
      KAFKA_NODE_ID: 2
    volumes:
      - ./node2:/var/lib/kafka/data
  node3:
    image: apache/kafka:4.1.0
    environment:
      <<: *shared
      KAFKA_NODE_ID: 3
    volumes:
      - ./node3:/var/lib/kafka/data
  setup:
    image: apache/kafka:4.1.0
    command:
      - sh
      - -c
      - for t in parcels returns; do kafka-topics.sh --bootstrap-server node1:9092 --create --topic $$t --replication-factor 1; done
