services:
  kafka:
    image: confluentinc/cp-kafka:7.6.1
    network_mode: host
    environment:
      KAFKA_BROKER_ID: ${HOST_NUMBER}
      KAFKA_ZOOKEEPER_CONNECT: ${ENSEMBLE}
      KAFKA_DEFAULT_REPLICATION_FACTOR: ${COPIES}
      KAFKA_MIN_INSYNC_REPLICAS: 2
    volumes:
      - /srv/kafka:/var/lib/kafka/data
