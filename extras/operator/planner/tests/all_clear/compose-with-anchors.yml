x-environment: &environment
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
services:
  k1:
    image: apache/kafka:${KAFKA_VERSION:-4.1.0}
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
    volumes:
      - k1:/var/lib/kafka/data
      - ./jmx:/opt/jmx/config:ro
  k2:
    image: apache/kafka:${KAFKA_VERSION:-4.1.0}
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
    volumes:
      - k2:/var/lib/kafka/data
      - ./jmx:/opt/jmx/config:ro
  k3:
    image: apache/kafka:${KAFKA_VERSION:-4.1.0}
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
    volumes:
      - k3:/var/lib/kafka/data
      - ./jmx:/opt/jmx/config:ro
  console:
    image: shop/console
    env_file: console.env
volumes:
  k1:
  k2:
  k3:
