spring:
  cloud:
    stream:
      bindings:
        orders-in-0:
          destination: orders
          group: billing
        invoices-out-0:
          destination: invoices
          producer:
            acks: all
        refunds-out-0:
          destination: refunds
      kafka:
        binder:
          brokers: node1:9092
        bindings:
          refunds-out-0:
            producer:
              configuration:
                acks: all
