# en: 3fc93a7c
setting-broker-rack = Rack de este broker; se usa para distribuir réplicas y para consumidores que indican su rack.
# en: 045a0011
setting-broker-heartbeat-interval-ms = Tiempo entre latidos de un broker al controlador, y cuánto espera cada uno su
    respuesta.
# en: 69911d86
setting-broker-session-timeout-ms = Un broker sin latidos durante este tiempo queda excluido.
# en: 7976b9b2
setting-initial-broker-registration-timeout-ms = Un broker que no logra registrarse en este tiempo termina.
# en: 77a2bd4f
setting-replica-lag-time-max-ms = Un seguidor que lleva este tiempo sin ponerse al día sale del ISR.
# en: be536ed2
setting-replica-fetch-wait-max-ms = Tiempo máximo que el Fetch de un seguidor espera en el líder.
# en: 7581c2db
setting-max-incremental-fetch-session-cache-slots = Sesiones de fetch que mantiene un broker, en ocho fragmentos
    iguales.
# en: 88b1603b
setting-replica-fetch-min-bytes = El Fetch en espera de un seguidor se responde cuando hay esta cantidad de bytes.
# en: 20b49d71
setting-replica-fetch-max-bytes = Bytes por partición en una respuesta a un seguidor; el primer lote siempre se envía.
# en: cc1c932e
setting-replica-fetch-response-max-bytes = Bytes en una respuesta a un seguidor; el primer lote siempre se envía.
# en: 8b3438ee
setting-fetch-max-bytes = Bytes en una respuesta a cualquier Fetch, pida lo que pida su remitente; el primer lote
    siempre se envía.
# en: 1c9a9270
setting-fetch-max-bytes-of-consumer = Bytes en una respuesta; el primer lote siempre se devuelve.
# en: a238856b
setting-replica-fetch-backoff-ms = Cuánto tiempo queda una partición fuera de los fetches tras un error.
# en: 99f3d99f
setting-replica-socket-timeout-ms = Solo limita cuánto tarda un seguidor en conectarse; debe ser al menos
    replica.fetch.wait.max.ms.
# en: f365bc64
setting-replica-selector-class = Con RackAwareReplicaSelector, el líder envía a los consumidores a una réplica
    sincronizada de su propio rack.
# en: 78ed41ec
setting-replica-high-watermark-checkpoint-interval-ms = Tiempo entre escrituras del high watermark en disco.
# en: 1529d4a2
setting-log-flush-offset-checkpoint-interval-ms = Tiempo entre escrituras del punto de recuperación en disco.
# en: fed32bdf
setting-log-flush-start-offset-checkpoint-interval-ms = Tiempo entre escrituras del offset inicial en disco; una caída
    devuelve lo borrado desde entonces.
# en: 3a30a63b
setting-log-segment-delete-delay-ms = Cuánto queda en disco un segmento borrado, o el log de una réplica borrada.
# en: b437d661
setting-log-retention-check-interval-ms = Tiempo entre revisiones de los segmentos que la retención puede borrar.
# en: 37767f25
setting-replication-quota-window-num = Muestras sobre las que un límite de replicación promedia la velocidad.
# en: 9ac6bdbc
setting-replication-quota-window-size-seconds = Duración de una muestra de un límite de replicación, en segundos.
# en: 40277669
setting-log-initial-task-delay-ms = Primera ejecución de las tareas de fondo del log tras el arranque.
# en: b1787526
setting-producer-id-expiration-ms = Se olvida a un productor cuyo último registro tiene esta antigüedad, salvo que tenga
    una transacción abierta.
# en: 0d527e62
setting-producer-id-expiration-check-interval-ms = Tiempo entre búsquedas de ids de productor vencidos.
# en: 164d255d
setting-request-timeout-ms = Un seguidor abandona un Fetch sin respuesta tras este tiempo.
# en: ceb4106f
setting-request-timeout-ms-of-producer = Cuánto espera el cliente una respuesta; el broker no deja acks=all en espera
    más tiempo.
# en: 40d24268
setting-request-timeout-ms-of-consumer = Cuánto espera el cliente una respuesta.
# en: 0f621896
setting-request-timeout-ms-of-librdkafka = Cuánto deja el broker acks=all en espera, como máximo.
# en: 095c17b4
setting-offsets-topic-num-partitions = Particiones de __consumer_offsets; el hash del nombre de un grupo elige una.
# en: 89174554
setting-offsets-topic-replication-factor = Réplicas de __consumer_offsets; con menos brokers no se crea, y ningún grupo
    funciona.
# en: 0999801a
setting-offsets-commit-timeout-ms = Cuánto espera un coordinador de grupo al high watermark antes de responder con un
    error.
# en: 97f7e860
setting-group-initial-rebalance-delay-ms = Cuánto espera un grupo classic vacío a más miembros antes de su primera
    asignación.
# en: 1b583cee
setting-group-min-session-timeout-ms = El menor session.timeout.ms que puede pedir un miembro classic.
# en: 1d33f3fd
setting-group-max-session-timeout-ms = El mayor session.timeout.ms que puede pedir un miembro classic.
# en: bc7867cd
setting-group-consumer-session-timeout-ms = Con group.protocol=consumer: se expulsa a un miembro sin latidos durante
    este tiempo.
# en: ffc557c6
setting-group-consumer-min-session-timeout-ms = Límite inferior de group.consumer.session.timeout.ms.
# en: fc07aa1d
setting-group-consumer-max-session-timeout-ms = Límite superior de group.consumer.session.timeout.ms.
# en: be8bf1d0
setting-group-consumer-heartbeat-interval-ms = Con group.protocol=consumer: tiempo entre los latidos de un miembro.
# en: 14673407
setting-group-consumer-min-heartbeat-interval-ms = Límite inferior de group.consumer.heartbeat.interval.ms.
# en: 27673187
setting-group-consumer-max-heartbeat-interval-ms = Límite superior de group.consumer.heartbeat.interval.ms.
# en: 22fee5a7
setting-group-consumer-assignment-interval-ms = Con group.protocol=consumer: tiempo mínimo entre dos asignaciones
    objetivo.
# en: dd35d580
setting-group-consumer-migration-policy = Si un grupo con miembros puede pasar al protocolo consumer (upgrade) y volver
    (downgrade).
# en: a9d3c81c
setting-transaction-state-log-num-partitions = Particiones de __transaction_state; el hash de un id transaccional elige
    una.
# en: 93e0e5bc
setting-transaction-state-log-replication-factor = Réplicas de __transaction_state; con menos brokers no se crea.
# en: 05ea2aff
setting-transaction-state-log-min-isr = min.insync.replicas de __transaction_state.
# en: b321f4d3
setting-transaction-max-timeout-ms = El mayor transaction.timeout.ms que puede pedir un productor.
# en: cbd3daa6
setting-transaction-abort-timed-out-transaction-cleanup-interval-ms = Tiempo entre las búsquedas de transacciones
    vencidas que hace un coordinador.
# en: c5ef9f1a
setting-transaction-partition-verification-enable = Si el líder consulta al coordinador antes de la primera escritura de
    una transacción; con transaction.version 2 siempre lo hace.
# en: 3ab9196c
setting-add-partitions-to-txn-retry-backoff-ms = Espera antes de que el líder vuelva a preguntar mientras aún termina la
    última transacción del productor.
# en: 34141785
setting-add-partitions-to-txn-retry-backoff-max-ms = Cuánto insiste un líder antes de responder CONCURRENT_TRANSACTIONS.
# en: 69c83135
setting-kafka = La versión de Kafka que ejecutan todos los brokers y controladores, en modo KRaft.
# en: 8945e8f4
setting-auto-leader-rebalance-enable = Si el controlador devuelve por sí solo el liderazgo a las réplicas preferidas.
# en: 50b61b32
setting-leader-imbalance-check-interval-seconds = Tiempo entre búsquedas de particiones que no lidera su réplica
    preferida, en segundos.
# en: 9fe47449
setting-unclean-leader-election-interval-ms = Tiempo entre rondas de elecciones no limpias donde el topic las permite.
# en: 36229d59
setting-delete-topic-enable = Si se pueden borrar topics.
# en: b151f8aa
setting-default-replication-factor = Factor de replicación de un topic creado sin indicarlo.
    En Kafka, la creación automática usa el valor del broker si lo tiene, así que pon ambos.
# en: 5ebdf824
setting-num-partitions = Particiones de un topic creado sin indicar cuántas.
    En Kafka, la creación automática usa el valor del broker si lo tiene, así que pon ambos.
# en: 109623f2
setting-metadata-version = Nivel de funcionalidad con que se formatea el clúster, 30 = 4.3-IV0; el modelo no lo cambia
    después.
# en: 7df2a3df
setting-eligible-leader-replicas-version = Nivel de funcionalidad con que se formatea el clúster, 0 = sin ELR, requiere
    metadata.version 23; el modelo no lo cambia
    después.
# en: af6ada7d
setting-transaction-version = Nivel de funcionalidad con que se formatea el clúster, 2 = una época nueva por transacción
    (KIP-890), requiere metadata.version 24; el modelo no lo cambia
    después.
# en: baa1714e
setting-controller-quorum-election-timeout-ms = Una ronda de votos dura entre este tiempo y el doble.
# en: 49f0a666
setting-controller-quorum-fetch-timeout-ms = Un votante que no logra un fetch durante este tiempo pide prevotos. Un
    líder renuncia tras 1.5 veces este tiempo sin mayoría.
# en: 91e86c2c
setting-controller-quorum-election-backoff-max-ms = Espera máxima de un votante antes de presentarse, tras la renuncia
    de su líder.
# en: 571ef946
setting-controller-quorum-request-timeout-ms = Cuánto espera un controlador la respuesta de otro.
# en: aafafb52
setting-controller-quorum-retry-backoff-ms = Espera mínima tras una petición fallida a otro controlador.
# en: 5fe68647
setting-controller-quorum-append-linger-ms = Cuánto tiempo reúne registros el líder de un quórum antes de escribirlos.
# en: 49ae9f6b
setting-metadata-max-idle-interval-ms = Tiempo entre los registros NoOp del líder de un quórum; 0 para ninguno.
# en: 74cd6486
setting-min-insync-replicas = Cuántas réplicas sincronizadas hacen falta para aceptar acks=all y para que avance el high
    watermark.
# en: 7b762352
setting-unclean-leader-election-enable = Si una réplica fuera del ISR y del ELR puede liderar cuando no hay ningún
    miembro vivo.
# en: 134da86b
setting-max-message-bytes = El mayor lote de registros que acepta el líder, en bytes.
# en: 04918af7
setting-flush-messages = El log se vuelca a disco tras esta cantidad de registros.
# en: a7759c89
setting-retention-bytes = Una réplica borra sus segmentos más antiguos mientras queden estos bytes; -1 para no limitar.
# en: b9e69811
setting-retention-ms = Un segmento se borra cuando su registro más reciente supera esta antigüedad; -1 para no limitar.
# en: 9f35abdc
setting-segment-bytes = Tamaño máximo de un segmento, la unidad que borra la retención.
# en: 27351538
setting-cleanup-policy = Qué elimina los registros antiguos: la retención (delete), un registro más nuevo de la misma clave (compact), o ambos.
# en: 6d594a6d
setting-delete-retention-ms = Cuánto permanece un tombstone desde que el limpiador lo ve por primera vez. Una réplica o un consumidor que falte más tiempo puede perderse el borrado.
# en: 01a7ec0d
setting-min-cleanable-dirty-ratio = El limpiador espera a que la parte nueva de los segmentos cerrados supere esta proporción.
# en: f29c3ded
setting-min-compaction-lag-ms = El limpiador no toca un segmento mientras tenga un registro con menos antigüedad que esta.
# en: 3e5abb35
setting-max-compaction-lag-ms = Un segmento cerrado de esta antigüedad se compacta sea cual sea la proporción sin limpiar. También limita segment.ms.
# en: bc58a0bd
setting-log-cleaner-backoff-ms = Cada cuánto busca el limpiador logs que compactar.
# en: 23f99c8d
setting-log-dirs = Los directorios de logs del broker, cada uno en su disco: /data/1,/data/2. Un cambio surte efecto en su siguiente arranque, y los logs de un directorio que ya no figura desaparecen.
# en: e7217980
setting-metadata-log-dir = El directorio del log de metadatos, sin el cual el broker se para en seco; por defecto, el primero de log.dirs.
# en: 0d930881
setting-log-dir-failure-timeout-ms = Un broker que no logra informar del fallo de un directorio de logs en este tiempo se apaga.
# en: 8d16cd75
setting-vm-dirty_expire_centisecs = Un ajuste de Linux: cuánto tiempo deja una escritura en memoria, en centésimas de
    segundo. Para el peor caso de un corte de luz, usa 360000, que es una hora.
# en: fb0cca17
setting-replica-alter-log-dirs-io-max-bytes-per-second = Bytes por segundo que un broker traslada entre sus directorios de logs.
# en: 10e443f9
setting-auto-create-topics-enable = Si un cliente que pregunta por un topic inexistente lo crea. Vacío significa true. Una historia solo puede nombrar un topic que ninguna línea ha creado si lo activa explícitamente.
# en: 349392d3
setting-allow-auto-create-topics = Si este consumidor deja que los brokers creen un topic inexistente por el que pregunta.
# en: 70f4b00f
setting-segment-ms = Un registro posterior en este tiempo al primero de su segmento inicia un segmento nuevo.
# en: 203eea70
setting-leader-replication-throttled-replicas = Réplicas cuyo tráfico como líderes cuenta para
    leader.replication.throttled.rate: pares partición:broker como 0:1,0:2, o * para todas.
# en: d9c14fbc
setting-follower-replication-throttled-replicas = Réplicas cuyo tráfico como seguidoras cuenta para
    follower.replication.throttled.rate: pares partición:broker como 0:4, o * para todas.
# en: 0aadfef2
setting-leader-replication-throttled-rate = Bytes por segundo que un broker envía desde sus réplicas limitadas; solo se
    frena a los seguidores fuera del ISR.
# en: 14fef7c6
setting-follower-replication-throttled-rate = Bytes por segundo que un broker copia para sus réplicas limitadas; solo se
    frenan las atrasadas.
# en: c56ccfa2
setting-client = La biblioteca cliente. librdkafka, habitual en Python, .NET y Go, tiene otros valores por defecto y
    solo es idempotente si se le pide.
# en: 79510a46
setting-partitioner = Con client=librdkafka: cómo se calcula la partición a partir de la clave; murmur2_random coincide
    con Java.
# en: fd7088a6
setting-socket-timeout-ms = Con client=librdkafka: cuánto espera el cliente una respuesta.
# en: 2df61bde
setting-acks = Qué espera el productor: 0 nada, 1 la escritura del líder, all el high watermark.
# en: 11ad7377
setting-enable-idempotence = Si el broker reconoce un lote enviado dos veces.
# en: 878523fb
setting-transactional-id = Hace transaccional al productor; otro posterior con el mismo id lo excluye.
# en: 07186a88
setting-transaction-timeout-ms = El coordinador aborta una transacción que lleve más tiempo abierta.
# en: dd0dd43c
setting-batch-size = Bytes que puede alcanzar un lote antes de enviarse.
# en: fb9488ea
setting-linger-ms = Cuánto espera un lote a más registros.
# en: f39523eb
setting-max-in-flight-requests-per-connection = Peticiones sin respuesta permitidas por broker.
# en: 05c9d4de
setting-max-request-size = La mayor petición, en bytes.
# en: 6de2fe93
setting-buffer-memory = La memoria para los lotes en cola o en vuelo. Cuando se llena, send() se bloquea.
# en: b5279dfd
setting-max-block-ms = Cuánto puede esperar send() a los metadatos o a tener sitio en buffer.memory.
# en: 1f3bdb06
setting-delivery-timeout-ms = Tiempo máximo desde send() hasta el éxito o el fallo, reintentos incluidos.
# en: 65006bfb
setting-retries = Veces que se reenvía un lote fallido, dentro de delivery.timeout.ms.
# en: 4acac942
setting-retry-backoff-ms = Espera antes del primer reintento; se duplica hasta retry.backoff.max.ms.
# en: 4a0b20c2
setting-retry-backoff-max-ms = Espera máxima entre reintentos.
# en: 2fcd0f68
setting-metadata-max-age-ms = Los metadatos más antiguos que esto se refrescan.
# en: 4b416d07
setting-metadata-max-idle-ms = Se olvidan los metadatos de un topic sin usar durante este tiempo.
# en: d9bf75e5
setting-metadata-recovery-rebootstrap-trigger-ms = Sin metadatos durante este tiempo, el cliente vuelve a empezar por
    sus brokers de bootstrap.
# en: 4009de35
setting-socket-connection-setup-timeout-ms = Cuánto puede tardar en abrirse una conexión; se duplica hasta
    socket.connection.setup.timeout.max.ms.
# en: 3bacace6
setting-socket-connection-setup-timeout-ms-of-librdkafka = Cuánto puede tardar en abrirse una conexión.
# en: 45513690
setting-socket-connection-setup-timeout-max-ms = Tiempo máximo que puede tardar en abrirse una conexión.
# en: 74d2dd9a
setting-reconnect-backoff-ms = Espera antes de reconectar con un broker; se duplica hasta reconnect.backoff.max.ms.
# en: a86ed808
setting-reconnect-backoff-max-ms = Espera máxima entre intentos de conexión.
# en: e167ec64
setting-isolation-level = Si la lectura se detiene en el high watermark o en el último offset estable.
# en: 9ef99c0b
setting-fetch-min-bytes = Un Fetch en espera se responde cuando hay esta cantidad de bytes.
# en: 96442694
setting-fetch-max-wait-ms = Tiempo máximo que un Fetch espera en el broker.
# en: e58491ad
setting-max-partition-fetch-bytes = Bytes por partición en una respuesta; el primer lote siempre se devuelve.
# en: 9891a27e
setting-auto-offset-reset = Dónde sigue la lectura si la posición no existe: earliest, latest, none, o by_duration:PT1H
    para los registros de la última hora.
# en: 07f09ff9
setting-client-rack = Rack de este consumidor; un broker puede dirigirlo a una réplica de allí.
# en: 9007b2dc
setting-group-id = El grupo cuyos miembros comparten particiones y offsets confirmados.
# en: f37d9ad2
setting-group-protocol = classic: un rebalanceo detiene a todos los miembros. consumer: solo las particiones que se
    mueven (KIP-848).
# en: 49084c8e
setting-session-timeout-ms = Se expulsa a un miembro classic sin latidos durante este tiempo.
# en: 7f21157c
setting-heartbeat-interval-ms = Tiempo entre los latidos de un miembro classic.
# en: 761dcab1
setting-max-poll-interval-ms = Un miembro cuya aplicación no hace poll durante este tiempo sale de su grupo.
# en: 46dc68fd
setting-enable-auto-commit = Con group.id: si poll() hace commit de las posiciones por sí solo.
# en: 9b5fd0f1
setting-auto-commit-interval-ms = Tiempo entre commits automáticos.
# en: 2898d38e
setting-default-api-timeout-ms = Cuánto insiste commitSync().
# en: 0e1573de
setting-default-replication-factor-of-broker = Factor de replicación de un topic que este broker crea automáticamente. Si se deja
    vacío, se aplica el del controlador.
# en: ce1a4325
setting-num-partitions-of-broker = Particiones de un topic que este broker crea automáticamente. Si se deja vacío, se aplica el valor
    del controlador.
