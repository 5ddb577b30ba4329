# en: 5bf04801
timer-due = { $kind ->
    [message] mensaje para { timer-owner } dentro de { DURATION($due_in) }
   *[other] { timer-name } en { timer-owner } dentro de { DURATION($due_in) }
}
# en: 9868897d
timer-owner = { $partition ->
    [none] { NODE($node) }
   *[other] { NODE($node) } ({ $partition })
}
# en: 14f42e00
timer-name = { $kind ->
    [broker-heartbeat] latido
    [initial-registration] fin de initial.broker.registration.timeout.ms
    [controlled-shutdown] fin del apagado controlado
    [log-deletion] eliminación de un log borrado
    [log-retention] revisión de la retención
    [segment-deletion] eliminación de segmentos borrados
    [log-recovery] fin de la recuperación del log
    [log-cleaner] pasada del limpiador
    [directory-failure] fallo de un directorio de logs
    [directory-failure-timeout] plazo para informar del fallo de un directorio
    [directory-move] traslado entre directorios de logs
    [topic-creation-retry] reintento de la creación de un topic
    [transfer] fin de una transferencia
    [isr-expiration] revisión del ISR
    [delayed-produce] vencimiento de una escritura en espera
    [delayed-delete-records] vencimiento de un DeleteRecords en espera
    [delayed-fetch] fin de un fetch en espera
    [alter-partition-retry] reintento de AlterPartition
    [fetch-backoff] fin de replica.fetch.backoff.ms
    [fetch-timeout] revisión de fetches vencidos
    [high-watermark-checkpoint] checkpoint de los high watermarks
    [recovery-point-checkpoint] checkpoint de los puntos de recuperación
    [request-timeout] revisión de peticiones vencidas
    [metadata-fetch-retry] fetch del log de metadatos
    [fence-stale-broker] revisión de las sesiones de los brokers
    [preferred-leader-check] revisión de líderes preferidos
    [unclean-election-check] revisión de elecciones no limpias
    [delayed-metadata-fetch] fin de un fetch de metadatos en espera
    [linger] fin de linger.ms
    [retry-backoff] reintento
    [delivery-timeout] fin de delivery.timeout.ms
    [metadata-refresh] petición de metadatos
    [metadata-max-age] refresco de metadatos viejos
    [reconnect] reconexión
    [quorum-timeout] vencimiento en el quórum
    [begin-quorum-epoch] BeginQuorumEpoch
    [metadata-write] escritura en el log de metadatos
    [quorum-shutdown] fin del apagado de un controlador
    [max-block] fin de max.block.ms
    [coordinator-load] carga de un coordinador
    [coordinator-write] vencimiento de una escritura del coordinador
    [group-deadline] vencimiento en un grupo
    [group-poll] latido o commit de un miembro
    [producer-id-retry] petición de un id de productor
    [txn-timeout-check] revisión de transacciones vencidas
    [txn-retry] reintento en una transacción
    [txn-max-block] fin de una llamada transaccional
    [producer-id-expiration] caducidad de ids de productor
    [log-start-checkpoint] checkpoint de los offsets iniciales
    [directory-assignment] aviso de un disco nuevo
    [leader-scan] revisión de líderes inalcanzables
    [rebootstrap] revisión de metadatos que no llegan
    [admin-retry] reintento de una llamada de administración
    [feed] próximo registro
    [late] llamada aplazada
   *[other] { $kind }
}
# en: 1415a4c9
timer-effect = { $kind ->
    [broker-heartbeat] El broker envía uno cada broker.heartbeat.interval.ms.
    [initial-registration] Un broker que no se haya registrado para entonces termina.
    [controlled-shutdown] El broker se detiene sin permiso del controlador.
    [log-deletion] Su directorio se elimina log.segment.delete.delay.ms después de renombrarlo.
    [log-retention] Se borran los segmentos que superan retention.bytes o retention.ms: log.retention.check.interval.ms.
    [segment-deletion] Su espacio queda libre log.segment.delete.delay.ms después de borrarlos.
    [log-recovery] El broker ha revisado sus logs, y pide ser readmitido.
    [log-cleaner] El broker compacta los logs que tienen suficientes registros nuevos: log.cleaner.backoff.ms.
    [directory-failure] Falló una escritura, así que el broker deja su directorio fuera de línea.
    [directory-failure-timeout] Si el controlador no ha respondido para entonces, el broker se apaga: log.dir.failure.timeout.ms.
    [directory-move] El broker copia la siguiente parte de una réplica a su nuevo directorio.
    [topic-creation-retry] El broker vuelve a pedir al controlador que cree un topic.
    [transfer] Se ha transferido el último byte de los registros, a la velocidad actual.
    [isr-expiration] Se propone sacar a los miembros atrasados más de replica.lag.time.max.ms.
    [delayed-produce] Lo no replicado para entonces recibe REQUEST_TIMED_OUT.
    [delayed-delete-records] Recibe REQUEST_TIMED_OUT si el log de una réplica viva aún empieza antes del offset.
    [delayed-fetch] Se responde con lo que haya.
    [alter-partition-retry] El líder vuelve a proponer su ISR.
    [fetch-backoff] El seguidor vuelve a pedir la partición.
    [fetch-timeout] Un fetch sin respuesta falla tras request.timeout.ms.
    [high-watermark-checkpoint] Se escriben en disco: replica.high.watermark.checkpoint.interval.ms.
    [recovery-point-checkpoint] Se escriben en disco: log.flush.offset.checkpoint.interval.ms.
    [request-timeout] Una petición sin respuesta falla, y se cierra su conexión.
    [metadata-fetch-retry] Se reintenta tras una conexión perdida.
    [fence-stale-broker] Se excluye a un broker sin latidos durante broker.session.timeout.ms.
    [preferred-leader-check] El liderazgo vuelve a las réplicas preferidas: leader.imbalance.check.interval.seconds.
    [unclean-election-check] Las particiones sin líder reciben uno donde unclean.leader.election.enable lo permite.
    [delayed-metadata-fetch] Se responde con lo que haya.
    [linger] Se envía el lote.
    [retry-backoff] Se reenvía el primer lote de la partición: retry.backoff.ms.
    [delivery-timeout] Los registros sin ack para entonces fallan.
    [metadata-refresh] El cliente vuelve a preguntar tras retry.backoff.ms.
    [metadata-max-age] Pasó metadata.max.age.ms.
    [reconnect] Se reintenta la conexión: reconnect.backoff.ms.
    [quorum-timeout] Un votante sin líder pide votos; un líder sin mayoría renuncia.
    [begin-quorum-epoch] El líder se anuncia a los votantes que no hacen fetch.
    [metadata-write] El líder escribe lo que ha reunido, o un registro NoOp.
    [quorum-shutdown] El controlador termina, aunque no se haya elegido un sucesor.
    [max-block] Un send() que aún espera metadatos falla.
    [coordinator-load] El nuevo líder leyó su log y atiende a los clientes.
    [coordinator-write] El cliente recibe un error. El registro queda en el log.
    [group-deadline] El coordinador termina una sesión o un rebalanceo vencidos.
    [group-poll] El consumidor contacta con el coordinador de su grupo.
    [producer-id-retry] El productor vuelve a pedirlo tras retry.backoff.ms.
    [txn-timeout-check] El coordinador aborta las que superan su transaction.timeout.ms.
    [txn-retry] Se reenvía una petición a un coordinador, o un marcador.
    [txn-max-block] Lanza TimeoutException tras max.block.ms.
    [producer-id-expiration] Se quitan los productores que llevan producer.id.expiration.ms sin escribir: producer.id.expiration.check.interval.ms.
    [log-start-checkpoint] Se escriben en disco: log.flush.start.offset.checkpoint.interval.ms.
    [directory-assignment] El broker dice al controlador qué réplicas recreó, salvo que este ya lo sepa.
    [leader-scan] librdkafka pide metadatos si el líder aún no ha aceptado su conexión.
    [rebootstrap] El cliente volvería a empezar por sus brokers de bootstrap: metadata.recovery.rebootstrap.trigger.ms.
    [admin-retry] Se reenvía hasta que pase default.api.timeout.ms.
    [feed] La aplicación lo entrega a su productor.
    [message] Llega.
    [late] La llamada se hizo con el proceso en pausa, y se atiende ahora.
   *[other] { "" }
}
