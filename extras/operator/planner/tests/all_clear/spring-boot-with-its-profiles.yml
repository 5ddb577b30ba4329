spring:
  profiles:
    active: ${PROFILE:local}
  kafka:
    producer:
      acks: all
---
spring:
  config:
    activate:
      on-profile: local
  kafka:
    bootstrap-servers: localhost:9092
---
spring:
  config:
    activate:
      on-profile: live
  kafka:
    bootstrap-servers: k1:9092,k2:9092
