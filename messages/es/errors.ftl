# en: 30ffc40a
error-explained = { $error ->
    [NONE] { $error }: sin error.
    [OFFSET_OUT_OF_RANGE] { $error }: el log de este broker no tiene ese offset.
    [UNKNOWN_TOPIC_OR_PARTITION] { $error }: este broker no conoce la partición, o aún no.
    [LEADER_NOT_AVAILABLE] { $error }: la partición no tiene líder ahora.
    [NOT_LEADER_OR_FOLLOWER] { $error }: este broker no lidera la partición. Los productores y consumidores vuelven entonces a buscar al líder.
    [REQUEST_TIMED_OUT] { $error }: la petición no se completó a tiempo. Eso no quita ningún registro ya añadido.
    [NETWORK_EXCEPTION] { $error }: la conexión se perdió antes de la respuesta. No se sabe si la petición se llevó a cabo.
    [COORDINATOR_LOAD_IN_PROGRESS] { $error }: el coordinador aún carga su log, o el broker espera más ids de productor. La petición se reintenta.
    [COORDINATOR_NOT_AVAILABLE] { $error }: la partición del coordinador no tiene líder, o no replicó a tiempo una escritura.
    [NOT_COORDINATOR] { $error }: este broker no lidera la partición del coordinador. El cliente vuelve a buscarlo.
    [ILLEGAL_GENERATION] { $error }: el grupo se rebalanceó desde la última vez que se unió este miembro.
    [UNKNOWN_MEMBER_ID] { $error }: el emisor no es miembro del grupo, o ya no.
    [MEMBER_ID_REQUIRED] { $error }: un miembro nuevo recibe su id, y vuelve a unirse con él.
    [REBALANCE_IN_PROGRESS] { $error }: el grupo se está rebalanceando. El miembro debe volver a unirse.
    [INVALID_SESSION_TIMEOUT] { $error }: session.timeout.ms está fuera de lo que permite el broker.
    [INCONSISTENT_GROUP_PROTOCOL] { $error }: el miembro no tiene ningún asignador en común con el grupo, o su group.protocol no puede unirse a él.
    [GROUP_ID_NOT_FOUND] { $error }: el coordinador no conoce ese grupo.
    [NON_EMPTY_GROUP] { $error }: el grupo aún tiene miembros.
    [FENCED_MEMBER_EPOCH] { $error }: la época del miembro no es la del coordinador. Cede sus particiones y vuelve a unirse.
    [STALE_MEMBER_EPOCH] { $error }: el commit viene de una época en la que el miembro no tenía la partición.
    [UNSTABLE_OFFSET_COMMIT] { $error }: una transacción abierta hizo commit de un offset de esta partición. La petición se reintenta.
    [INVALID_VOTER_KEY] { $error }: el id de directorio de este controlador no es el del conjunto de votantes.
    [DUPLICATE_VOTER] { $error }: ya hay un votante con este id. Quítalo primero, aunque su disco ya no exista.
    [VOTER_NOT_FOUND] { $error }: no es votante, o es el último.
    [KAFKA_STORAGE_ERROR] { $error }: el broker no puede usar su disco.
    [MESSAGE_TOO_LARGE] { $error }: el lote es mayor de lo que acepta el broker.
    [NOT_ENOUGH_REPLICAS] { $error }: el ISR tiene menos miembros de los que pide min.insync.replicas. Este intento no escribió nada.
    [NOT_ENOUGH_REPLICAS_AFTER_APPEND] { $error }: el ISR bajó de min.insync.replicas después de escribirse los registros. Quedan en el log.
    [INVALID_REQUIRED_ACKS] { $error }: acks debe ser 0, 1 o all.
    [INVALID_TIMESTAMP] { $error }: la marca de tiempo está fuera de lo que permite el topic.
    [OUT_OF_ORDER_SEQUENCE_NUMBER] { $error }: el número de secuencia del lote no es el siguiente que el líder espera de este productor. Este intento no escribió nada.
    [INVALID_PRODUCER_EPOCH] { $error }: el líder o el coordinador conoce una época posterior de este productor. Este intento no escribió nada.
    [INVALID_TXN_STATE] { $error }: la petición no encaja con el estado de la transacción de su productor. Este intento no escribió nada.
    [TRANSACTION_COORDINATOR_FENCED] { $error }: aquí ya escribió un coordinador posterior de la transacción. Este intento no escribió nada.
    [PRODUCER_FENCED] { $error }: el transactional.id tiene una época más nueva, por otro productor o por un plazo vencido.
    [CONCURRENT_TRANSACTIONS] { $error }: el último cambio de este transactional.id no ha terminado. La petición se reintenta.
    [TRANSACTION_ABORTABLE] { $error }: la transacción ya no puede confirmarse.
    [INVALID_TRANSACTION_TIMEOUT] { $error }: transaction.timeout.ms es 0 o supera transaction.max.timeout.ms.
    [INVALID_PRODUCER_ID_MAPPING] { $error }: el coordinador no conoce este id de productor para el transactional.id.
    [BufferExhaustedException] { $error }: buffer.memory siguió lleno todo el tiempo que send() puede esperar.
    [IllegalArgumentException] { $error }: ningún lote cabe en el búfer, porque batch.size es mayor que buffer.memory.
    [IllegalStateException] { $error }: un productor transaccional solo envía dentro de una transacción.
    [TransactionAbortedException] { $error }: la transacción se abortó antes de enviar el registro.
    [INVALID_RECORD] { $error }: un cliente no puede enviar un lote así. Este intento no escribió nada.
    [FENCED_LEADER_EPOCH] { $error }: la época de líder del emisor es anterior a la de este broker.
    [UNKNOWN_LEADER_EPOCH] { $error }: la época de líder del emisor es posterior a la de este broker.
    [STALE_BROKER_EPOCH] { $error }: la petición lleva la época de broker de un alta anterior.
    [BROKER_ID_NOT_REGISTERED] { $error }: el controlador no tiene registrado a este broker.
    [INELIGIBLE_REPLICA] { $error }: una réplica propuesta para el ISR no puede estar en él: su broker está excluido, se está apagando o tiene otra época de broker.
    [INVALID_UPDATE_VERSION] { $error }: la época de partición no es la que tiene el controlador. El líder espera sus metadatos.
    [NEW_LEADER_ELECTED] { $error }: se eligió un nuevo líder al mismo tiempo.
    [OPERATION_NOT_ATTEMPTED] { $error }: el cambio anterior falló, así que este no se intentó.
    [NOT_CONTROLLER] { $error }: este nodo no es el controlador activo.
    [PREFERRED_LEADER_NOT_AVAILABLE] { $error }: el líder preferido no está en el ISR o no está vivo.
    [ELIGIBLE_LEADERS_NOT_AVAILABLE] { $error }: ninguna réplica puede liderar.
    [ELECTION_NOT_NEEDED] { $error }: ya lidera la réplica preferida o, en una elección no limpia, cualquier réplica.
    [TimeoutException] { $error }: venció un plazo del cliente.
   *[other] { librdkafka-error-explained }
}
# en: b77e884f
librdkafka-error-explained = { IDENTIFIER($error) ->
    [MSG_TIMED_OUT] { $error }: venció message.timeout.ms, o el último intento no obtuvo respuesta a tiempo.
    [TRANSPORT] { $error }: se perdió la conexión durante el último intento. No se sabe si el lote se escribió.
    [MSG_SIZE_TOO_LARGE] { $error }: el registro supera el message.max.bytes del productor, o su lote es mayor de lo que acepta el broker.
    [UNKNOWN_PARTITION] { $error }: los metadatos del productor no tienen esa partición, o ya no.
    [UNKNOWN_TOPIC_OR_PART] { $error }: ningún broker conoció el topic durante topic.metadata.propagation.max.ms.
    [UNKNOWN_TOPIC] { $error }: el productor acababa de comprobar que el topic no existe.
    [FATAL] { $error }: el productor se detuvo tras un error fatal. La aplicación debe crear otro.
    [PURGE_QUEUE] { $error }: el registro seguía en la cola cuando un error fatal detuvo al productor.
   *[other] { $error }.
}
