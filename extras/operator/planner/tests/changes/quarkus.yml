kafka:
  bootstrap:
    servers: node1:9092
mp:
  messaging:
    outgoing:
      invoices:
        connector: smallrye-kafka
        acks: 0
      refunds:
        connector: smallrye-kafka
        enable:
          idempotence: true
