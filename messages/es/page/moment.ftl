# en: 8004dfd3
acknowledged = ack recibido
# en: 6dd410c3
refused = fallo
# en: 603749bb
consumer-read = registros leídos
# en: 32143b8a
connection-lost = conexión perdida
# en: 95da4cb2
acted = acción
# en: 88e71423
finding = regla violada
# en: 35497b8b
appended = añadido
# en: 78d8fb42
pulled = registros copiados
# en: ed3e2565
replica-deleted = réplica borrada
# en: 8c9e1cb3
log-removed = directorio de log borrado
# en: f2c6f2f9
log-start-moved = registros viejos borrados
# en: 5e921b13
log-start-restored = vuelven registros borrados
# en: 6bb54cb4
truncated = log truncado
# en: 17d01f77
high-watermark-moved = high watermark movido
# en: 183630d0
high-watermark-learnt = high watermark de seguidor movido
# en: ca7f29b7
role-changed = cambio de rol
# en: 6b253c60
fetched = posición de seguidor actualizada
# en: 4cbf4f1c
isr-proposed = ISR propuesto
# en: d28b2a3e
proposal-refused = propuesta de ISR rechazada
# en: bb297819
produce-sent = registros enviados
# en: 8c2e3c0f
produce-refused = escritura rechazada
# en: 116627fb
duplicate-recognised = duplicado reconocido
# en: 29784387
fetch-refused = fetch rechazado
# en: b00979f9
fetch-answered = fetch respondido
# en: 96c4d65a
isr-changed = cambio de ISR
# en: 20739c92
elr-changed = cambio de ELR
# en: e085c921
leader-changed = cambio de líder
# en: e2d9636e
replicas-changed = cambio de réplicas
# en: 495576ff
broker-registered = broker registrado
# en: cad47536
broker-fenced = broker excluido
# en: a3c6269c
broker-unfenced = broker readmitido
# en: a36c0028
broker-unregistered = broker dado de baja
# en: 76a4fd2a
process = proceso iniciado o terminado
# en: c4dbaec2
partitions-added = particiones añadidas
# en: 5bdca5af
topic-created = topic creado
# en: cf379783
topic-deleted = topic borrado
# en: 91ef9cd2
config-changed = cambio de ajuste
# en: 0e9716e0
quorum-role-changed = cambio de rol en el quórum
# en: 5cb0cfa1
vote-answered = voto respondido
# en: 8d280945
controller-activated = controlador activado
# en: d0502bfc
metadata-appended = metadatos añadidos
# en: 4e50e6f0
metadata-committed = metadatos confirmados
# en: 7037e181
metadata-truncated = log de metadatos truncado
# en: 714d8e48
voters-changed = cambio de votantes
# en: ff3765be
controller-found = controlador encontrado
# en: f0181bcf
not-controller = no es el controlador
# en: fcdf0161
raft-halted = proceso abortado
# en: ec8477ab
producer-epoch-bumped = sube la época de productor
# en: fca27532
position-jumped = salto de posición
# en: 5c8a86d5
consumer-saved = posición guardada
# en: 2761f4b5
group-coordinator = nuevo coordinador de grupo
# en: 21c22251
rebalance = rebalanceo
# en: 5d3a24ef
member-starts = offset confirmado obtenido
# en: 3dedf1c7
offset-committed = offset confirmado
# en: c4281a58
member-failed = fallo de commit o poll
# en: 3ea790e2
transaction-failed = fallo de llamada transaccional
# en: 5b6b8ddb
transaction = transacción
# en: cff1acd4
disk-full = disco lleno
# en: b0c836dd
directory-failed = fallo de un directorio de logs
# en: 40d4dcb3
directory-changed = réplica trasladada a otro disco
# en: cab912ef
compaction = log compactado
# en: 02d345d0
missed-in-gap = tombstone o marcador no recibido
# en: c42b9f37
topic-auto-created = topic creado automáticamente
# en: e4509013
log-recovery = recuperación del log
# en: 57f36b06
retention = segmentos borrados
# en: b76a4d93
follower-restarted = seguidor vuelve al inicio del log
# en: ee8ee201
throttle-changed = cambio de límite de velocidad
# en: bcf74bb5
auto-creation-refused = creación automática rechazada
