# en: 78b64d74
requests =
    .AlterPartition = cambia el ISR
    .AlterPartitionReassignments = mueve la partición
    .ApiVersions = hola
    .BeginQuorumEpoch = yo lidero
    .BrokerHeartbeat = latido
    .BrokerRegistration = he arrancado
    .EndQuorumEpoch = renuncio
    .AllocateProducerIds = pido ids de productor
    .InitProducerId = pido un id de productor
    .ListOffsets = ¿qué offset?
    .Metadata = ¿quién lidera?
    .OffsetForLeaderEpoch = ¿dónde acabó mi época?
# en: f2e65117
responses =
    .AlterPartition = ISR cambiado
    .AlterPartitionReassignments = aceptado
    .ApiVersions = hola
    .BeginQuorumEpoch = { "" }
    .BrokerHeartbeat = { "" }
    .BrokerRegistration = registrado
    .EndQuorumEpoch = { "" }
    .AllocateProducerIds = ids de productor
    .InitProducerId = id de productor
    .ListOffsets = este offset
    .Metadata = los líderes
    .OffsetForLeaderEpoch = en este offset
# en: 681cabb3
answer = respuesta
