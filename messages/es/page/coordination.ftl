requests =
    .FindCoordinator = ¿quién coordina?
    .JoinGroup = me uno
    .SyncGroup = ¿mis particiones?
    .Heartbeat = latido
    .ConsumerGroupHeartbeat = latido
    .LeaveGroup = salgo
    .OffsetCommit = guarda offsets
    .OffsetFetch = ¿qué guardé?
    .TxnOffsetCommit = offsets
    .AddPartitionsToTxn = añade a la transacción
    .AddOffsetsToTxn = añade el grupo
    .EndTxn = fin de transacción
    .WriteTxnMarkers = pon el marcador
responses =
    .FindCoordinator = este broker
    .JoinGroup = unido
    .SyncGroup = asignación
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = asignación
    .LeaveGroup = fuera
    .OffsetCommit = offsets guardados
    .OffsetFetch = offsets guardados
    .TxnOffsetCommit = pendiente
    .AddPartitionsToTxn = añadido
    .AddOffsetsToTxn = añadido
    .EndTxn = decidido
    .WriteTxnMarkers = marcador escrito
vote = { $isPreVote ->
    [true] ¿votarías por mí?
   *[false] vota por mí
}
voteAnswer = { $isGranted ->
    [true] sí
   *[false] no
}
fetch = fetch { $offset }
diverging = trunca tu log
metadata = metadatos
