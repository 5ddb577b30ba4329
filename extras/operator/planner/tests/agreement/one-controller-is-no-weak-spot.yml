image:
  repository: bitnami/kafka
controller:
  replicaCount: 1
broker:
  replicaCount: 3
extraConfig: |
  default.replication.factor=3
  min.insync.replicas=2
