# en: e755e36e
title = Balance de durabilidad
# en: a781ec8a
viewSelector = Qué mostrar
# en: 7e8fb6d9
views =
    .records = Registros
    .costs = Costos
# en: 7b2a7936
caption = Una fila por registro entregado a send(), primero el más reciente
# en: 3ded0740
columns =
    .record = Registro
    .producer = Productor
    .with = acks
    .place = Partición @ offset
    .told = Respuesta recibida
    .copies = Copias, por broker
    .fate = Estado
# en: c66800f0
noneYet = Aún no se ha enviado ningún registro.
# en: 868445be
historyLabel = Qué fue de { $record }
# en: 4c08a602
inPageCache = en la caché de páginas
# en: b806e482
onDisk = volcado a disco
# en: d1387e63
noCopy = sin copia
# en: 81e4705b
processDown = proceso caído
# en: 82d168ab
showFlushed = Mostrar en el escenario lo volcado a disco
# en: 8094fdc4
formerPlace = { $partition }, estaba @ { $offset }
# en: 31df8937
acknowledged = éxito, tras { DURATION($micros) }
# en: faf3d34f
failed = { $error }, tras { DURATION($micros) }
# en: e237ca1b
timedOut = timeout, tras { DURATION($micros) }
# en: eba2d6a7
noResult =
    .nothing = nada aún
    .unasked = nada (acks=0)
    .unknown = nada: conexión perdida
# en: 31876cde
copy = { $process ->
    [down] broker { $broker }: { $place }, proceso caído
    [paused] broker { $broker }: { $place }, proceso pausado
   *[other] broker { $broker }: { $place }
}
# en: 22e95a6b
fates =
    .waiting = en camino
    .uncommitted = sin confirmar
    .committed = confirmado
    .undecided = sin decidir
    .not-stored = no guardado
    .lost = perdido
# en: 03d3013b
aborted = guardado, abortado
# en: 1579ae5e
inOpenTransaction = { $fate }, transacción abierta
# en: 5931b15c
duplicated = { $fate }, duplicado
# en: eb0571ad
cleaned = { $why ->
    [replaced] sustituido por uno más nuevo
   *[other] eliminado al compactar
}
