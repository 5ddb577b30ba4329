# en: d53ed31d
stage = El clúster: una fila por broker, una columna por partición
# en: 6c8ea80b
noTopic = sin topic
# en: 2844213d
filesStay = si hay archivos, siguen en disco
# en: dc4530fd
morePartitions = +{ $count }
# en: ee6e85c4
showPartition = Mostrar { $name }
# en: e6cb9254
isr = { COUNT($ids) ->
    [0] sincronizados (ISR): nadie
    [1] sincronizados (ISR): broker { $ids }
   *[other] sincronizados (ISR): brokers { $ids }
}
# en: d1515a18
tooFew = muy pocas, mínimo { $needed }
    .short = pocas
# en: 113e6d83
needs = mínimo { $needed }
    .short = mín. { $needed }
# en: dc07e63a
later = { DURATION($micros) } después
# en: 963bb87b
verbs =
    .crash = Tumbar
    .start = Iniciar
    .resume = Seguir
    .reconnect = Conectar
    .release = Soltar
    .repair = Reparar
    .restore = Restaurar
# en: 69b58ad6
shortVerbs =
    .crash = Tirar
    .start = Inic.
    .resume = Ir
    .reconnect = Unir
    .restore = Rep.
# en: 8416f794
verbOn = { $verb }: { NODE($node) }
# en: 8ec7ea0c
others = Detener, pausar, cortar la luz y más: { NODE($node) }
# en: e7e1d6d3
topic = Topic { $name }
# en: 3db13cba
links =
    .cut = aislado de { $peers }
    .held = retenido con { $peers }
    .slow = lento con { $peers }
    .cutOneWay = sin ruta a { $peers }
# en: 3cb77f76
linksBriefly =
    .cut = sin red
    .held = retenido
    .slow = red lenta
# en: c6bff189
leader = ★ líder
    .short = ★
# en: ee274c31
stillNamed = aún figura de líder
# en: 95d1a865
named = nombrado líder
# en: 27ba7439
leaderInOldEpoch = ★ líder, aún en época { $epoch }
# en: 17e9e154
down = caído
# en: ffc7c53f
canLead = elegible
# en: db431124
canLeadInSync = en el ISR: elegible
# en: 4a7b97f1
canLeadOnReturn = elegible cuando vuelva
    .short = al volver
# en: b9a472f1
mayBeElected = aún puede ser elegido
    .short = elegible
# en: 9342f4a6
lastKnownLeader = último líder conocido
    .short = último líder
# en: 25f607a7
cannotLead = no elegible
# en: 7586b9ec
preferredLeader = líder preferido
    .short = preferido
# en: 2d630ba5
leadsIn = liderará tras la próxima revisión, en { $seconds } s
    .short = lidera en { $seconds } s
    .shorter = en { $seconds } s
# en: 2f7b2888
noRebalancing = rebalanceo automático desactivado
    .short = sin rebalanceo
# en: 33753cad
admission =
    .accepted = acepta
    .rejected = rechaza
# en: e3b3a91f
aboutAdmission =
    .accepted = El líder lo acepta, pero desde Kafka 3.7 los consumidores no pueden leerlo hasta que haya suficientes réplicas sincronizadas.
    .rejected = El líder lo rechaza: hay muy pocas réplicas sincronizadas.
# en: e641aab6
downBy =
    .stopped = caído: parado
    .crashed = caído: tumbado
    .power-lost = caído: sin luz
    .disk-lost = caído: sin disco
    .halted = caído
# en: da1ca19c
unregistered = no registrado
# en: 0e0bc606
membership =
    .in = en el ISR
    .out = fuera del ISR
    .joining = entra al ISR
    .leaving = sale del ISR
# en: 49576233
joined = entró en el ISR
# en: f76beb3d
leaderUnaware = el líder no lo sabe
# en: 0d77d7f9
beingWritten = escribiéndose
# en: 2ddaab82
stillInIsr = aún en el ISR
# en: b7ee0b8a
notAwaited = el líder no lo espera
# en: 4144a49d
lastEpoch = el log acaba en la época { $epoch }
# en: 19d759b3
eligible = elegible (ELR)
# en: ef658ecd
notEligible = no elegible
# en: 12ab9b27
ledLast = último líder
# en: 8faebd30
writeDelay = { DURATION($micros) } por escritura
# en: b19f8a47
linkDelay = enlace +{ DURATION($micros) }
# en: 35b37672
logStart = borrado antes de { $offset }
# en: 91122134
endsOutOfSight = ← su log acaba en { $offset }
# en: 4852ccb3
leaderKnows = el líder vio el offset { $offset }
# en: fffb3952
leaderOverestimates = el líder aún supone el offset { $offset }
# en: 37089ef8
sequence = #{ $number }
# en: a71dfd61
shownAs = se muestra como
# en: deb07b45
lost = perdido
# en: cf5022c1
diverges = se truncará
    .short = se truncará
# en: 602012f4
differs = difiere
# en: dbf0976f
reused = perdido: offset { $offset } reusado
# en: aa071839
behind = { $records ->
    [1] { $records } registro atrás
   *[other] { $records } registros atrás
}
# en: e1652c53
behindBriefly = { $records } atrás
# en: 49266bf4
fetch = pide offset { $offset }
    .short = fetch { $offset }
# en: 4f8b501e
asksFor = { $offset }?
# en: 21925bcb
fetching = hace fetch
# en: b0e536ee
fetchUnanswered = su fetch no tiene respuesta
    .short = sin respuesta
# en: 65efedfe
fetchesWait = { $count ->
    [1] 1 fetch espera
   *[other] { $count } fetch esperan
}
    .short = { $count } en espera
# en: 2c17bd64
fetchHeld = fetch retenido
# en: b025fa51
answerHeld = respuesta retenida
# en: 5e3e7334
oldAnswerHeld = respuesta vieja retenida
# en: d066fe7a
refused = rechazado
# en: b85b4217
ackWaits = el ack espera las copias
    .short = ack espera
# en: d14f9c84
session = sesión acaba en { $seconds } s
    .short = sesión: { $seconds } s
    .shorter = { $seconds } s
# en: 82d0950e
lagTime = límite de lag en { $seconds } s
    .short = límite de lag: { $seconds } s
    .shorter = { $seconds } s
# en: 441202b9
lagTimeOver = supera el límite de lag
# en: f7ee0fde
controller = controlador
# en: 5d27de75
producer = productor
# en: 6a1f4be0
consumer = consumidor
# en: e35f261d
readsFrom = lee del broker { $broker }
    .short = del broker { $broker }
# en: f6fe4441
took = { $result } en { DURATION($micros) }
# en: d6db5dae
withAcks = { $result } con acks={ $acks }
# en: 6cfb0ab6
hasRead = ha leído
# en: 01686a6f
told =
    .waiting = espera
    .retrying = reintenta
    .written = ✓ escrito
    .sent = enviado
    .failed = ✕ falló
    .unknown = sin resp.
# en: 7659d1cd
failedEarlier = ✕ falló antes
# en: ca8b392a
resultAndFate = { $result }, { $fate }
# en: 28c370a8
toldMark =
    .lost = y perdido
    .duplicate = 2 veces
    .reordered = en desorden
    .stored = y guardado
    .missed = { "" }
# en: 016750e3
readMark =
    .lost = ya perdido
    .duplicate = otra vez
    .reordered = en desorden
    .missed = nunca visto
    .stored = { "" }
# en: b4a87ab3
send = Enviar registro
# en: 815bb654
keepSending = Seguir enviando
# en: e32a1698
keepSendingHint = Envía registros sin parar, con claves que se reparten entre las particiones. El tiempo va entonces a su velocidad real.
# en: b64487c4
byKey = reparte por clave
    .short = → por clave
# en: db9fab76
spreadByKey = Repartir los registros por clave
# en: 612450da
addTopic = + topic
# en: e64164fe
addBroker = + broker
# en: 948b68a3
loseAnswer = Perder respuesta
# en: a3a641fe
loseAnswerHint = Envía un registro y pierde la respuesta del líder en el camino de vuelta
# en: 5972ab6b
skipped = se saltó { $count }
# en: 5ad91481
readAgain = releyó { $count }
# en: 032b7df6
noWait = al vuelo
# en: 780f198e
inSeconds = { $seconds } s
# en: c8ed7b6c
waitingFor = { $seconds } s…
# en: f34e4862
oldestWaiting = El registro más antiguo lleva { $seconds } s esperando.
# en: dd66f4ff
medianAckTime = Mediana del tiempo entre el envío y la confirmación: { DURATION($micros) }.
# en: b85a0299
lastAckTime = El último registro esperó { DURATION($micros) } su resultado.
# en: 6aba94eb
ackTimeKind =
    .last = última espera
    .median = mediana
    .oldest = en curso
# en: 0fc765dc
scale = La red es lenta, pero los plazos de Kafka son reales.
# en: 8cef5758
scaleOfTimes =
    .last = Última espera del ack, con red lenta.
    .median = Espera mediana del ack, con red lenta.
    .oldest = Arriba: la espera actual del ack.
# en: 4dc27b32
waitFor = Cada envío espera a
# en: 7f4688aa
acks =
    .none = nadie
    .leader = su líder
    .all = todo el ISR
# en: e0de8a3e
why = ¿Causa?
# en: 39105db4
whyOutage = ¿Causa del corte?
# en: 19f68b9e
uncleanElection = Elección no limpia
# en: d8d3fa02
isPending = pendiente
# en: 54aba878
stepperUnits =
    .partitions = { $count ->
        [1] partición
       *[other] particiones
    }
    .copies = { $count ->
        [1] copia
       *[other] copias
    }
    .minIsr = exigidas en el ISR
# en: 457f8d61
stepperLess =
    .partitions = Menos particiones (empieza de nuevo)
    .copies = Menos copias
    .minIsr = Bajar min.insync.replicas
# en: ce4c9300
stepperMore =
    .partitions = Más particiones
    .copies = Más copias
    .minIsr = Subir min.insync.replicas
# en: 95fb0096
shortRoles =
    .leaderInOldEpoch = ★ líder
    .believes-to-lead = cree liderar
    .unaware = elegido sin saberlo
    .follows-in-other-epoch = seguidor
    .offline = offline
# en: d603d1bc
writtenOnTry = ✓ escrito ({ $attempts } intentos)
# en: 5c618196
linkVerbs =
    .slow = Frenarla
    .cut = Cortarla
    .heal = Repararla
# en: 1cf2e9e0
inSync = sincronizadas (ISR)
    .short = ISR
# en: ce3b81dd
emptyIsr = vacío
# en: 6d68524a
outOfIsr = fuera
# en: 2e29455f
elr = ELR
# en: a99d0ed4
watermark = high watermark { $offset }
    .short = HW { $offset }
# en: 84f4d637
ownWatermark = su propio high watermark: { $offset }
    .short = high watermark { $offset }
# en: 8950c226
offset = offset { $offset }
# en: 0d842c48
partition = partición { $number }
# en: 93bbdfcc
position = { $node } leerá { $offset }
    .short = { $node } en { $offset }
# en: b8697caa
inPartition = { $words }, en { $partition }
# en: cb649737
onDisk = volcado a disco
    .short = en disco
    .shorter = disco
# en: 0b32f936
inMemory = solo en memoria
    .short = memoria
    .shorter = RAM
# en: 13039592
onlyCopy = la única copia
# en: c28b8b17
onlyCopyOf = la única copia de { $name }
    .short = única copia: { $name }
# en: a887bf44
ofRecord = { $name }: { $note }
# en: 9c8fd48e
leaderTakesWrites = Toda escritura va al líder
# en: 9ae9533f
followersFetch = Los seguidores le hacen fetch
# en: 2a7aa93f
justCut = truncado de su log
    .short = truncado
# en: 8252a5bf
neverFlushed = no llegó al disco
    .short = borrado
# en: d9575f59
goneWithDisk = se fue con el disco
    .short = borrado
# en: 248371e8
calloutCommitted = Está en toda réplica sincronizada
    .short = Todo el ISR lo tiene
# en: b295e702
calloutOnlyCopy = La única copia
# en: e06ce4a5
calloutLastCopy = La única copia: se truncará
    .short = Se truncará
# en: 6a807b1a
calloutAcknowledgedButLost = Con ack, pero perdido
# en: 614fa1e9
calloutSentButLost = Enviado, pero perdido
# en: 5fe47435
calloutLagged = { DURATION($limit) } sin ponerse al día: fuera del ISR
    .short = Con lag: fuera del ISR
# en: c8411425
calloutRejected = Rechazado: { $inSync } en el ISR, y el mínimo es { $needed }
    .short = Rechazado: { $inSync } en ISR, mín. { $needed }
    .shorter = Rechazo: ISR { $inSync }, mín. { $needed }
# en: 5c7b34c3
ownEpochEnds = mi época { $epoch } acaba antes del offset { $offset }
    .short = mi época { $epoch } acaba antes de { $offset }
# en: b0320c2a
epochEnds = la época { $epoch } acaba antes del offset { $offset }
    .short = la época { $epoch } acaba antes de { $offset }
# en: 21d13e42
leaderChanged = el líder ha cambiado
    .short = otro líder
# en: a5151e38
heartbeats = ♡ llegan sus latidos
    .short = ♡
# en: b0a6282b
consumerLag = lag del consumidor { $lag }
    .short = consumidor: { $lag }
# en: bdc3058c
replicationLag = lag de replicación { $lag } (broker { $broker })
    .short = lag de replicación { $lag }
# en: b922ce3c
requestHeld = petición retenida
# en: d52accb0
refusedTimes = { $attempts ->
    [1] ↩ rechazado
   *[other] ↩ rechazado, { $attempts } intentos
}
# en: 5d84aa74
saysTo = a { $receivers }: { $words }
# en: 2dbbcab1
inTransit = { $size } en camino
# en: be11ce30
brokerLeads = broker { $broker } lidera
# en: 27eb7435
inEpoch = { $decision }, época { $epoch }
# en: ddf8f27a
heartbeatsFrom = { $count ->
    [0] sin latidos
   *[other] { $isListed ->
        [true] latidos de { $ids }
       *[false] latidos de { $count } brokers
    }
}
# en: f05bdf4d
sessions = latidos
    .short = ♡
# en: c48011d4
silentFor = el broker { $broker } calla: su sesión acaba en { $seconds } s
    .short = sesión broker { $broker }: { $seconds } s
    .shorter = broker { $broker }: quedan { $seconds } s
# en: 90b40d8f
silent = { $count ->
    [1] el broker { $ids } calla
   *[other] { $isListed ->
        [true] los brokers { $ids } callan
       *[false] { $count } brokers callan
    }
}
# en: 95f8cfa6
fenced = { $count ->
    [1] broker { $ids } excluido
   *[other] { $isListed ->
        [true] brokers { $ids } excluidos
       *[false] { $count } brokers excluidos
    }
}
# en: 54853256
hasReadNothing = no ha leído nada
# en: ae165f6d
tally =
    .safe = a salvo
    .waiting = espera
    .atRisk = riesgo
    .lost = perdido
    .open = sin cerrar
    .aborted = con abort
    .failed = con error
    .twice = dos veces
# en: f2aa6158
counted = { $count } { $what }
# en: 1ede92fb
lostAfterCount = { $count ->
    [one] perdido
   *[other] perdidos
}
# en: 12d81afe
topicSettings = { $copies ->
    [1] 1 copia · mínimo { $needed } ▾
   *[other] { $copies } copias · mínimo { $needed } ▾
}
    .short = { $copies ->
        [1] 1 copia · ajustes ▾
       *[other] { $copies } copias · ajustes ▾
    }
    .shorter = Ajustes del topic ▾
# en: e667b87f
settings = ajustes ▾
# en: 052970fc
moreActions = Más acciones …
# en: 6721f3e5
moreWaysToSend = Otras formas de enviar
# en: 1da26e77
writeRecord = Elegir clave y valor …
# en: 347b1f9f
sendTo = Cambiar a { $partition }
# en: a6785ed7
takeOver = Actuar
# en: 15af0b24
takeOverHint = Muestra los botones para tumbar brokers y enviar registros
# en: 92d50752
figureTime = Tiempo
# en: 155d47b9
figureHint = Mueve →
# en: 6c59ae52
figureBetween = A continuación: { $headline }
# en: 686d837a
lastWatermark = high watermark: era { $offset }
    .short = HW: era { $offset }
# en: 09935826
safeToRead = confirmado: se puede leer · high watermark { $offset }
# en: ac99068f
watermarkDip = high watermark { $offset }: era { $fellFrom }, y subirá tras los fetch
    .short = high watermark { $offset }, antes { $fellFrom }
# en: e857ff30
allProducers = todos los productores
# en: 387d4a4a
more = +{ $count } más
    .short = +{ $count }
# en: 01070f26
moreBrokers = { $count ->
    [1] +1 broker
   *[other] +{ $count } brokers
}
# en: d293c545
earlierRecords = +{ $count } antes
# en: 60565605
readElsewhere = { $count } de otras particiones
# en: b7b098ce
toPartition = envía a { $partition }
    .short = → { $partition }
# en: 6fe862ab
folded = { $count ->
    [1] 1 registro no se dibuja
   *[other] { $count } registros no se dibujan
}
# en: 79078d67
hole = hueco
    .short = ∅
# en: 77e00f3c
metrics = métricas
# en: 713463e1
eligibleButCrashed = en ELR, pero cayó
# en: 64a670f5
sendingRate = Seguir enviando, en registros/s

# en: 78b64d74
requests =
    .AlterPartition = cambia el ISR
    .AlterPartitionReassignments = mueve la partición
    .ApiVersions = hola
    .BeginQuorumEpoch = yo lidero
    .BrokerHeartbeat = latido
    .BrokerRegistration = he arrancado
    .EndQuorumEpoch = renuncio
    .AllocateProducerIds = pido ids de productor
    .InitProducerId = pido un id de productor
    .ListOffsets = ¿qué offset?
    .Metadata = ¿quién lidera?
    .OffsetForLeaderEpoch = ¿dónde acabó mi época?
# en: f2e65117
responses =
    .AlterPartition = ISR cambiado
    .AlterPartitionReassignments = aceptado
    .ApiVersions = hola
    .BeginQuorumEpoch = { "" }
    .BrokerHeartbeat = { "" }
    .BrokerRegistration = registrado
    .EndQuorumEpoch = { "" }
    .AllocateProducerIds = ids de productor
    .InitProducerId = id de productor
    .ListOffsets = este offset
    .Metadata = los líderes
    .OffsetForLeaderEpoch = en este offset
# en: 7025df46
answer = respuesta
# en: bfece9c4
deleted = eliminado
# en: a21b9893
createdAgain = creado de nuevo
# en: 22568b28
diskFailed = fallo de disco
# en: 18eabe2a
sentAgain = reenviados; estos se truncarán
    .short = reenviados
# en: be4de4e2
inTrouble = { $brokers }, { $count } con fallos
# en: d0d4f5e0
memberCount = { $count ->
    [1] 1 miembro
   *[other] { $count } miembros
}
# en: d5961bcd
readBeforeDeletion = { $count } antes de la eliminación
# en: bff9f051
removed = huecos
# en: 729ccfa0
removedRecords = { $count ->
    [1] La compactación ha eliminado 1 registro
   *[other] La compactación ha eliminado { $count } registros
}
