# en: a6dd5a5d
title = Interior
# en: e089ad92
messagesHeading = En tránsito o en espera
# en: cbd76b6e
noMessages = nada
# en: 3b5c29dd
more = y { $count } más
# en: d43e6b87
logEnd = LEO { $offset }
# en: aabafdc4
lastStable = LSO { $offset }
# en: a69a3864
logStart = inicia en { $offset }
# en: 10015701
notHeardYet = el líder no sabe de él
# en: 1dd58960
followerLag = atraso { DURATION($micros) }
# en: 26569979
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW espera a nadie
    [1] HW espera a broker { $ids }
   *[other] HW espera a brokers { $ids }
}
# en: 578133e3
highWatermarkWaitsForIsr = HW detenido: ISR bajo el mínimo
# en: 65c8af11
active = activo
# en: 78ad166e
metadata = metadatos
# en: 1dbad9ce
metadataOffset = offset { $offset }
# en: e652ed70
metadataBehind = metadatos −{ $count }
# en: 8939c7d7
everyBrokerHasMetadata = todo broker en marcha los tiene
# en: 69855103
brokerBehind = { $count ->
    [1] broker { $id }: { $count } registro menos
   *[other] broker { $id }: { $count } registros menos
}
# en: c37adc31
elr = ELR { $ids }
# en: 034a8143
minInsync = min.insync.replicas { $count }
# en: cbb9f194
sent = envió { $count }
# en: 373fc19f
acknowledged = acks { $count }
# en: d60e4e98
failed = fallos { $count }
# en: fb9f07ba
waiting = { $count } en acumulador
# en: 5dd88313
inFlight = { $count } en vuelo
# en: b9e8d252
position = { $offset ->
    [none] posición sin dato
   *[other] posición { $offset }
}
# en: d5d077be
lag = lag { $lag }
# en: 30bfbf37
waitedFor = { $request }, desde hace { DURATION($micros) }
# en: 2133b883
connectionState = { $from } → { $to } { $state }

# en: 2ea1cbe9
rackState =
    .up = { "" }
    .partly-down = caída parcial
    .down = caído
# en: 87126acd
isolated = aislado
# en: 9d217b04
controls =
    .crash = Tumbar
    .start = Iniciar
    .isolate = Aislar
    .heal = Reparar
# en: 4161df93
moreActions = Más acciones
# en: 36885341
split = división
# en: f8256e74
splitDescription = Red dividida entre { $one } y { $other }
# en: 0795d3eb
resources =
    .networkIn = entrada
    .networkOut = salida
    .disk = vel. disco
    .both = red y disco
# en: ac2969dd
idle = { $name } { $limit }/s, libre
# en: 1cb4bb1e
inUse = { $name } { $limit }/s: replicación { $replication } %, clientes { $clients } %
    .short = { $name } { $limit }/s: uso { $used } %
# en: 5b5797cd
throttle = replicación limitada a { $rate }/s
    .short = límite { $rate }/s
# en: e4f86907
disk = disco
# en: 231b4856
recovery = recupera su log: { $bytes } por leer, faltan { DURATION($micros) }
    .short = recupera, faltan { DURATION($micros) }
# en: c4c07f9a
sizeOfEach = { $size } cada uno
# en: 74fdfaed
behind = faltan { $bytes }
# en: 9853733d
notCatchingUp = no alcanza
# en: 6ba05280
noRack = sin rack
# en: c2be88e5
timeLeft = quedan { DURATION($micros) }
# en: 780a3a29
written = escrito { $rate }/s
# en: 816496d2
copied = copiado { $rate }/s
# en: 81a58927
cleanedCell = hueco
# en: 90a1d15f
tombstoneCell = null
# en: 97be7f5c
undeleted = borrado, pero sigue aquí

# en: c9113c86
controllers = controladores
# en: dfcd028f
log = log de metadatos
# en: 1e7843ae
quorumState = { $state ->
    [active] deciden { $majority } de { $voters }
    [electing] habrá elección
   *[no-majority] sin mayoría
}
# en: c78e446b
whyState = ¿Por qué? El estado de los controladores
# en: 2f7e3717
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; se truncará
    [committed] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; confirmado
    [uncommitted] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; no se sabe si está confirmado
   *[other] { OFFSETS($offset, $records) }, época { $epoch }: { $change }
}
# en: 941c6059
emptyBatch = vacío
# en: 1358257a
metadataLogEnd = log hasta { $offset }
# en: 5ead60e8
uncommitted = { $count ->
    [1] { $count } registro sin confirmar
   *[other] { $count } registros sin confirmar
}
# en: b661195e
cutOff = aislado de { $names }
# en: c69ac7d2
voterIsolated = aislado
# en: 7c89550a
firstLine = { $change ->
    [elected] nuevo
    [voters] votan
    [registered] { $subject }
    [unregistered] { $subject }
    [disks] { $subject }
    [fenced] { $subject }
    [unfenced] { $subject }
    [stopping] { $subject }
    [topic] topic
    [deleted] borrar
    [leader] { $subject }
    [isr] ISR
    [replicas] asignar
    [config] ajuste
   *[producer-ids] ids de
}
# en: 0e2470cd
secondLine = { $change ->
    [elected] líder
    [voters] { $subject }
    [registered] inicia
    [unregistered] de baja
    [disks] disco
    [fenced] fuera
    [unfenced] listo
    [stopping] se apaga
    [topic] { $subject }
    [deleted] { $subject }
    [leader] lidera
    [isr] { $subject }
    [replicas] { $subject }
    [config] cambia
   *[producer-ids] product.
}
# en: eb324f1f
change = { $change ->
    [elected] { $subject } lidera el quórum
    [voters] los votantes son { $subject }
    [registered] { $subject } se registra
    [unregistered] { $subject } se da de baja
    [disks] ha fallado un directorio de logs de { $subject }
    [fenced] { $subject } queda excluido
    [unfenced] { $subject } queda readmitido
    [stopping] { $subject } está en apagado controlado
    [topic] se crea el topic { $subject }
    [deleted] se borra el topic { $subject }
    [leader] el líder de una partición es { $subject }
    [isr] el ISR de una partición es { $subject }
    [replicas] se asignan las réplicas de { $subject }
    [config] cambia un ajuste
   *[producer-ids] { $subject } recibe un bloque de ids de productor
}
# en: 0b80a982
role = { $role ->
    [leader] { $isActive ->
        [true] ★ activo
       *[false] ☆ hace de líder
    }
    [follower] sigue
    [observer] observa
    [prospective] busca votos
    [candidate] { $votes } de { $majority } votos
    [resigned] renunció
   *[unattached] { $hasVoted ->
        [true] ya votó
       *[false] sin líder
    }
}
# en: b18e4707
sameNode = un nodo con { NODE($node) }
    .short = + { NODE($node) }

# en: db605b50
members = { $count ->
    [1] { $count } miembro
   *[other] { $count } miembros
}
# en: d316be2f
name = grupo { $name }
# en: c876f548
groupLag = { $lag ->
    [none] lag sin dato
   *[other] lag { $lag }
}
# en: 0463e58c
epochLabel = { $protocol ->
    [classic] generación { $epoch }
   *[other] época grupo { $epoch }
}
# en: 5591074c
whyLag = ¿Por qué? El lag del grupo { $name }
# en: 6419ec0e
coordinator = { $coordinator ->
    [none] sin coordinador
   *[other] { $loading ->
        [true] broker { $coordinator } lo carga
       *[false] broker { $coordinator } coordina
    }
}
# en: a3380e76
addMember = Añadir miembro
# en: 430d80eb
saved = { $group } guardó { $offset }
    .short = guardó { $offset }
# en: f282b2aa
savedWithLag = { $group } guardó { $offset }, lag { $lag }
    .short = guardó { $offset }, lag { $lag }
    .shorter = lag { $lag }
# en: a74a6a57
coordinatorRole = coordinador
# en: 92639d58
pending = { $offset } si hay commit
    .short = pendiente { $offset }
# en: 82a3b882
nothingSaved = sin offset
# en: 4fc364c7
noMembers = sin miembros
# en: 803d3a0d
rebalancing = rebalanceo
# en: 519402b2
reads = lee { $partitions }
# en: 8cfc4b89
holds = tiene { $partitions }
# en: 0f8ecf61
doesNotPoll = no hace poll
# en: c75b43bc
hasNoPartition = sin partición
# en: 7360db80
notAMember = no es miembro
# en: b12004bf
partitionCount = { $count ->
    [1] { $count } partición
   *[other] { $count } particiones
}
# en: 919b3347
recordKinds =
    .empty = vacío
    .open = abre
    .commit = commit
    .abort = abort
    .done = fin
    .delete = borra
    .group = grupo
# en: c8cc121f
savedAt = en { $offset }

# en: 86a5fcee
transactionState =
    .initializing = iniciando
    .ready = sin transacción
    .in-transaction = transacc. abierta
    .committing = confirmando
    .aborting = abortando
    .abortable-error = debe abortar
    .fatal-error = error fatal
# en: 2fa91d48
buttons =
    .begin = Abrir
    .commit = Commit
    .abort = Abortar
# en: 48ea831a
buttonLabel = { $verb }: transacción de { $node }
# en: a1320c60
lastStableLabels = { $isHanging ->
    [true] último offset estable: colgada, de { $who }
   *[false] último offset estable: lo frena { $who }
}
    .short = { $isHanging ->
        [true] LSO: colgada, de { $who }
       *[false] LSO: lo frena { $who }
    }
    .shorter = { $isHanging ->
        [true] colgada, de { $who }
       *[false] lo frena { $who }
    }
# en: 5be4b436
openCell = abierta
# en: b85624ba
commitCell = commit
    .short = ✓
# en: 4fd54ea7
abortCell = abort
    .short = ✕
# en: 4c1d33cc
producerId = productor { $id }
# en: d164d2a8
safeToReadEnds = se puede leer hasta aquí · { $label }

# en: 75b8cc50
requests =
    .FindCoordinator = ¿quién coordina?
    .JoinGroup = me uno
    .SyncGroup = ¿mis particiones?
    .Heartbeat = latido
    .ConsumerGroupHeartbeat = latido
    .LeaveGroup = salgo
    .OffsetCommit = guarda offsets
    .OffsetFetch = ¿qué guardé?
    .TxnOffsetCommit = offsets
    .AddPartitionsToTxn = añade a la transacción
    .AddOffsetsToTxn = añade el grupo
    .EndTxn = fin de transacción
    .WriteTxnMarkers = pon el marcador
# en: b39995c9
responses =
    .FindCoordinator = este broker
    .JoinGroup = unido
    .SyncGroup = asignación
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = asignación
    .LeaveGroup = fuera
    .OffsetCommit = offsets guardados
    .OffsetFetch = offsets guardados
    .TxnOffsetCommit = pendiente
    .AddPartitionsToTxn = añadido
    .AddOffsetsToTxn = añadido
    .EndTxn = decidido
    .WriteTxnMarkers = marcador escrito
# en: d7b52c11
vote = { $isPreVote ->
    [true] ¿votarías por mí?
   *[false] vota por mí
}
# en: 2a802c65
voteAnswer = { $isGranted ->
    [true] sí
   *[false] no
}
# en: cd387ab7
fetch = fetch { $offset }
# en: 4f8607df
diverging = trunca tu log
# en: 10f085a9
metadataRequest = metadatos
# en: b8878a5b
diskUse = { $name }: { $used } de { $capacity }
    .short = { $name } { $percent } %
    .shorter = { $percent } %
# en: 5f093d29
diskFailed = { $why ->
    [full] ✕ { $name } está lleno
   *[broken] ✕ { $name } ha fallado
}
    .short = ✕ { $name }
    .shorter = ✕
# en: 616d861e
throttledTo = limitado a { $rate }/s
    .short = límite { $rate }/s
# en: 5c5298a0
controllersDown = caídos: { $count } de { $of }
