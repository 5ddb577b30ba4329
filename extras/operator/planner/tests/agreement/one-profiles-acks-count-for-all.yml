spring:
  profiles:
    active: live
---
spring:
  profiles: laptop
  kafka:
    producer:
      bootstrap-servers: localhost:9092
      acks: all
---
spring:
  profiles: live
  kafka:
    producer:
      bootstrap-servers: kafka.example.com:9092
