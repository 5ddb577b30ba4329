existingConfigmap: ""
existingLog4jConfigMap: logging
extraEnvVars: []
controller:
  replicaCount: 3
  extraConfig: |
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3
    transaction.state.log.replication.factor=3
    transaction.state.log.min.isr=2
  persistence:
    enabled: true
    size: 100Gi
kraft:
  enabled: true
  existingClusterIdSecret: cluster-id
provisioning:
  enabled: false
  replicationFactor: 1
