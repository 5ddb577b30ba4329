# en: 75b8cc50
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
# en: b39995c9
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
# en: d7b52c11
vote = { $isPreVote ->
    [true] ¿votarías por mí?
   *[false] vota por mí
}
# en: 2a802c65
voteAnswer = { $isGranted ->
    [true] sí
   *[false] no
}
# en: cd387ab7
fetch = fetch { $offset }
# en: 214c2238
diverging = trunca tu log
# en: 78ad166e
metadata = metadatos
