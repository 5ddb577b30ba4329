services:
  billing:
    image: shop/billing
    environment:
      KAFKA_BOOTSTRAP_SERVERS: node1:9092
      MP_MESSAGING_OUTGOING_INVOICES_OUT_CONNECTOR: smallrye-kafka
      MP_MESSAGING_OUTGOING_INVOICES_OUT_TOPIC: invoices
