# en: 89859fb3
field-meaning = { $name ->
    [acks] Quién debe tener los registros antes de la respuesta: 0 nadie, 1 el líder, -1 (all) todas las réplicas sincronizadas.
    [timeoutMs] Cuánto puede esperar el líder a los seguidores.
    [records] Los registros del mensaje.
    [sessionId] La sesión de fetch, en la que solo se nombran las particiones que cambian; 0 si no hay.
    [sessionEpoch] Cuenta las peticiones de la sesión. 0 pide una sesión nueva; -1, ninguna.
    [forgottenTopicsData] Una partición que sale de la sesión de fetch.
    [partitions] Cuántas réplicas están asignadas al directorio de logs.
    [sizeInBytes] El tamaño del lote.
    [groupId] El nombre del grupo de consumidores.
    [keyType] El tipo de coordinador que se busca.
    [coordinatorKeys] El id de grupo o transaccional. Su hash elige una partición del topic interno.
    [nodeId] El broker que lidera esa partición.
    [sessionTimeoutMs] Sin latidos durante este tiempo, el miembro es expulsado.
    [rebalanceTimeoutMs] Su max.poll.interval.ms: cuánto lo espera un rebalanceo.
    [subscribedTopicNames] Los topics que quiere leer.
    [generationId] Sube con cada rebalanceo de un grupo classic.
    [memberEpoch] La asignación a la que ha llegado el miembro. 0 para unirse, -1 para salir.
    [generationIdOrMemberEpoch] Muestra que el emisor es un miembro actual; -1 si no lo es.
    [assignment] Las particiones que debe leer un miembro.
    [topicPartitions] Las particiones que tiene el miembro.
    [committedOffset] El próximo offset por leer; -1 si no se confirmó ninguno.
    [committedLeaderEpoch] La época de líder del último registro consumido, para que el próximo lector detecte un truncado.
    [producerId] Identifica a un productor idempotente ante el broker.
    [producerEpoch] La época de productor. Una anterior se rechaza.
    [isTransactional] El lote pertenece a una transacción.
    [transactionalId] Identifica al productor entre reinicios, y determina su coordinador.
    [transactionTimeoutMs] El coordinador aborta una transacción que lleve más tiempo abierta.
    [verifyOnly] Solo pregunta si las particiones están en la transacción, sin añadir ninguna.
    [committed] true confirma la transacción; false la aborta.
    [transactionResult] Cómo acabó una transacción, según su marcador en el log.
    [coordinatorEpoch] La época del coordinador de transacciones que envió el marcador.
    [abortedTransaction] Una transacción cuyos registros debe omitir el lector: su id de productor y su primer offset.
    [producerIdStart] El primer id de productor del bloque que puede repartir el broker.
    [producerIdLen] Cuántos ids de productor tiene el bloque.
    [baseSequence] El número de secuencia que el productor dio al primer registro. El broker detecta así un lote repetido.
    [replicaId] El emisor: el id de broker de un seguidor, -1 para un consumidor, -2 para depuración.
    [replicaEpoch] La época de broker del seguidor. Sube cada vez que el broker se registra.
    [rackId] El rack del consumidor. El líder puede dirigirlo a una réplica de ese rack.
    [maxWaitMs] Cuánto puede esperar registros la respuesta.
    [minBytes] La respuesta espera a que haya esta cantidad de bytes.
    [maxBytes] El tamaño máximo de la respuesta.
    [currentLeaderEpoch] La época de líder que conoce el emisor; -1 no se comprueba.
    [fetchOffset] El primer offset que se pide. El fetch de un seguidor también indica que tiene todo lo anterior.
    [lastFetchedEpoch] La época del último registro del emisor. Si el log del líder no coincide, la respuesta dice dónde divergen.
    [logStartOffset] El primer offset que sigue en el log del emisor.
    [brokerId] El id de broker del emisor.
    [brokerEpoch] La época de broker del emisor. Sube cada vez que el broker se registra.
    [previousBrokerEpoch] La época de broker en su último apagado limpio; -1 si no lo hubo.
    [newIsr] Las réplicas sincronizadas que pide el líder.
    [partitionEpoch] La versión de los metadatos de la partición a la que se refiere el mensaje.
    [leaderEpoch] La época de líder a la que se refiere el mensaje.
    [currentMetadataOffset] Hasta dónde aplicó el broker el log de metadatos.
    [wantFence] El broker pide ser excluido.
    [wantShutDown] El broker pide apagarse. Antes se mueven sus liderazgos.
    [topics] Los topics por los que pregunta el cliente.
    [errorCode] NONE, o el motivo del rechazo.
    [baseOffset] Offset del primer registro.
    [currentLeader] El líder actual, para un cliente que preguntó al broker equivocado.
    [highWatermark] El high watermark del líder, que un seguidor adopta.
    [lastStableOffset] Donde paran los consumidores read_committed.
    [divergingEpoch] Los logs divergen: el seguidor trunca hasta este punto antes de hacer otro fetch.
    [preferredReadReplica] Lee mejor de esta réplica.
    [offset] El offset pedido.
    [lowWatermark] El menor offset inicial de todas las réplicas vivas.
    [leaderId] El líder; -1 si no hay.
    [isr] Las réplicas sincronizadas según los metadatos del controlador.
    [isCaughtUp] El broker aplicó lo suficiente del log de metadatos.
    [isFenced] El controlador lo excluyó, o aún no lo ha admitido.
    [shouldShutDown] Ya se movieron todos sus liderazgos, así que puede apagarse.
    [brokers] Los brokers vivos.
    [isrNodes] Las réplicas sincronizadas, según las conoce este broker.
    [preVote] Solo pregunta si se concedería el voto. Nadie cambia de época por ello.
    [voteGranted] Si el votante está de acuerdo.
    [lastOffset] Dónde acaba el log de metadatos del candidato.
    [lastOffsetEpoch] La época de su último registro. Un log atrasado no recibe votos.
    [endOffset] Dónde acaba esa época en este log.
   *[other] { "" }
}
