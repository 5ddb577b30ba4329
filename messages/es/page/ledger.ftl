title = Balance de durabilidad
close = Cerrar el balance
viewSelector = Qué mostrar
views =
    .records = Registros
    .costs = Costos
caption = Una fila por registro entregado a send(), primero el más reciente
columns =
    .record = Registro
    .producer = Productor
    .with = acks
    .place = Partición @ offset
    .told = Respuesta recibida
    .copies = Copias, por broker
    .fate = Estado
noneYet = Aún no se ha enviado ningún registro.
historyLabel = Qué fue de { $record }
inPageCache = en la caché de páginas
onDisk = volcado a disco
noCopy = sin copia
processDown = proceso caído
showFlushed = Mostrar en el escenario lo volcado a disco
formerPlace = { $partition }, estaba @ { $offset }
acknowledged = éxito, tras { DURATION($micros) }
failed = { $error }, tras { DURATION($micros) }
timedOut = timeout, tras { DURATION($micros) }
noResult =
    .nothing = nada aún
    .unasked = nada (acks=0)
    .unknown = nada: conexión perdida
copy = { $process ->
    [down] broker { $broker }: { $place }, proceso caído
    [paused] broker { $broker }: { $place }, proceso pausado
   *[other] broker { $broker }: { $place }
}
fates =
    .waiting = en camino
    .uncommitted = sin confirmar
    .committed = confirmado
    .undecided = sin decidir
    .not-stored = no guardado
    .lost = perdido
aborted = guardado, abortado
inOpenTransaction = { $fate }, transacción abierta
duplicated = { $fate }, duplicado
