# en: 6b884631
latencyTitle = De send() a la respuesta
# en: 66e338eb
latencyColumns =
    .acks = acks
    .records = registros
    .shortest = mínimo
    .median = mediana
    .longest = máximo
# en: 93bc0e94
latencyNote = Desde el inicio de la historia. Con acks=0, un registro cuenta como listo al enviarse.
# en: 16ffe0e6
noLatencies = Ningún registro ha recibido el ack desde el inicio de la historia.
# en: aef0242e
bytesTitle = Lotes de registros, en bytes
# en: 19fdab6c
byteColumns =
    .broker = broker
    .onDisk = guardado
    .flushed = volcado
    .fromProducers = producido
    .fromLeaders = copia entrante
    .toFollowers = copia saliente
    .toConsumers = consumido
# en: 59a66ce0
bytesNote = Guardado y volcado son tamaños actuales; las demás columnas cuentan desde el inicio de la historia. No se
    incluye la sobrecarga del protocolo.
# en: 0cb0e66a
replicaSizes = Tamaño de cada réplica
# en: 3af4cfc0
sizeColumns =
    .partition = partición
    .broker = broker
    .bytes = bytes
    .flushed = volcado
# en: ef5e5081
moreReplicas = { $count ->
    [1] + { $count } réplica
   *[other] + { $count } réplicas
}
