controller:
  replicaCount: 3
listeners:
  client:
    protocol: PLAINTEXT
