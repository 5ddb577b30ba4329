kind: Deployment
metadata:
  name: billing
spec:
  template:
    spec:
      containers:
        - name: billing
          image: shop/billing
          env:
            - name: MP_MESSAGING_OUTGOING_INVOICES_CONNECTOR
              value: smallrye-kafka
            - name: MP_MESSAGING_OUTGOING_REFUNDS_ACKS
              value: "1"
