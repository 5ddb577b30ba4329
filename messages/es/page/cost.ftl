latencyTitle = De send() a la respuesta
latencyColumns =
    .acks = acks
    .records = registros
    .shortest = mínimo
    .median = mediana
    .longest = máximo
latencyNote = Desde el inicio de la historia. Con acks=0, un registro cuenta como listo al enviarse.
noLatencies = Ningún registro ha recibido el ack desde el inicio de la historia.
bytesTitle = Lotes de registros, en bytes
byteColumns =
    .broker = broker
    .onDisk = guardado
    .flushed = volcado
    .fromProducers = producido
    .fromLeaders = copia entrante
    .toFollowers = copia saliente
    .toConsumers = consumido
bytesNote = Guardado y volcado son tamaños actuales; las demás columnas cuentan desde el inicio de la historia. No se
    incluye la sobrecarga del protocolo.
replicaSizes = Tamaño de cada réplica
sizeColumns =
    .partition = partición
    .broker = broker
    .bytes = bytes
    .flushed = volcado
moreReplicas = { $count ->
    [1] + { $count } réplica
   *[other] + { $count } réplicas
}
