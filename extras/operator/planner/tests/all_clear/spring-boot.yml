server:
  port: ${PORT:8080}
spring:
  application:
    name: checkout
  datasource:
    url: ${DATABASE_URL}
  kafka:
    bootstrap-servers: ${KAFKA_BROKERS:localhost:9092}
    producer:
      acks: all
      batch-size: 32768
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
      properties:
        enable.idempotence: true
        spring.json.add.type.headers: false
    consumer:
      group-id: checkout
    template:
      default-topic: orders
