spring:
  cloud:
    function:
      definition: bill
    stream:
      bindings:
        bill-in-0:
          destination: orders
          group: billing
        bill-out-0:
          destination: invoices
      kafka:
        binder:
          brokers: k1:9092
          auto-create-topics: false
          required-acks: all
