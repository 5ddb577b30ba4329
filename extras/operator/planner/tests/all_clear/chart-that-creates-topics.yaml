kafka:
  controller:
    replicaCount: 3
  overrideConfiguration:
    default.replication.factor: 3
    min.insync.replicas: 2
    offsets.topic.replication.factor: 3
    transaction.state.log.replication.factor: 3
    transaction.state.log.min.isr: 2
  provisioning:
    enabled: true
    replicationFactor: 1
    topics:
      - name: orders
        partitions: 6
        replicationFactor: 3
