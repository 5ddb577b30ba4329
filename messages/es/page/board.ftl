# en: 3a3e44db
broker = broker { $id }
# en: 1d074bc0
rack = rack { $rack }
# en: 414029b5
state =
    .starting = iniciando
    .running = { "" }
    .fenced = excluido
    .stopping = se apaga
    .paused = pausa
    .down = caído
# en: 6549bd6e
slowDisk = disco lento
# en: 8daf3abd
epoch = época { $epoch }
# en: 0b432a0e
isr = { COUNT($isr) ->
    [0] ISR vacío
   *[other] ISR { $isr }
}
# en: ee084f5d
noLeader = sin líder
# en: 4ce4f32f
underReplicated = subreplicada
# en: 72a9103e
underMinIsr = bajo ISR mín.
# en: d60aeb0a
leader = líder
# en: e095d9d6
believesToLead = cree liderar, época { $epoch }
# en: 4b151602
notYetLeader = elegido sin saberlo
# en: 9b37aff1
follower = seguidor
# en: b9e42283
followerInEpoch = seguidor, época { $epoch }
# en: 24206742
logOnDisk = offline, con log
# en: 03cb95e8
offline = offline
# en: b16f2bf9
noReplica = sin réplica
# en: 71836216
membership =
    .in = en ISR
    .out = fuera de ISR
    .joining = entra al ISR
    .leaving = sale del ISR
# en: fafd5b8d
preferred = preferido
# en: ebf8d20c
inElr = ELR
# en: ea6302bf
adding = se añade
# en: b7c12d4a
removing = se retira
# en: 808f787e
highWatermark = HW { $offset }
# en: 09cbe8e3
savedOffset = guardó { $offset }
# en: 6085e6da
flushedOffset = { $offset } en disco
# en: 66b9327a
tileRole =
    .leader = líder
    .believes = cree liderar
    .follower = seguidor
    .offline = offline
# en: 2fefc54d
brokers = brokers
# en: 79be362b
replicaOn = { $partition } en el broker { $broker }
# en: a58b0f9e
offsetsDescription = { $highWatermark ->
    [none] Offset inicial { $logStartOffset }, high watermark desconocido, offset final { $logEndOffset }.
   *[other] Offset inicial { $logStartOffset }, high watermark { $highWatermark }, offset final { $logEndOffset }.
}
# en: 7cc7bf01
flushedDescription = Volcado a disco por debajo de { $offset }.
# en: 72a97b28
divergenceDescription = Desde { $offset }, su log no es el del líder.
# en: 771d4b5d
followerDescription = { $offset ->
    [-1] No sabe nada del broker { $broker } en esta época.
   *[other] Sabe que el broker { $broker } está en { $offset }.
}
# en: c5b6a0ae
consumerDescription = El consumidor { $node } está en { $position }.
# en: 18f4c006
acks = acks={ $acks }
# en: 31cb9dee
fetchAt = { $offset ->
    [none] fetch
   *[other] fetch en { $offset }
}
# en: 0fd8ac5c
recordCount = { $count ->
    [1] { $count } registro
   *[other] { $count } registros
}
# en: d68192d7
recordRange = { $count ->
    [1] registro { $first }
   *[other] registros { $first }–{ $last }
}
# en: e17092ad
nothingNew = nada nuevo
# en: 054a62e1
acknowledgedRange = { $first ->
    [none] ack
   *[other] { $count ->
        [1] ack de { $first }
       *[other] ack de { $first }–{ $last }
    }
}
# en: acd92404
held = retenido
# en: d12dc917
addedLatency = entre { $one } y { $other }: cada mensaje tarda { $ms } ms más
# en: 15cedd83
connection = Conexión entre { $one } y { $other }
# en: bcc0da51
parkedRequest = { $kind ->
    [produce] espera HW { $offset }
   *[other] fetch en { $offset } espera
}
# en: db562e74
parkedDescription = En espera en el broker { $broker }, de { $from }: { $what }
# en: 7e431ca9
messageDescription = { $api } de { $from } a { $to }: { $what }
# en: f8451e68
recordPlace = Offset { $offset }, época { $epoch }
# en: d0a264fd
recordName = registro { $name }
# en: 47dc4771
transactionRoles =
    .open = en una transacción abierta
    .committed = en una transacción confirmada
    .aborted = en una transacción abortada
    .commit-marker = un marcador de commit
    .abort-marker = un marcador de aborto
# en: 1e8babbc
noKey = sin clave
# en: b4f067b0
key = clave { $key }
# en: 6876eb98
noValue = sin valor
# en: 81226447
value = valor { $value }
# en: 99023841
fromProducer = de { $producer }
# en: 60400461
committed = { $isCommitted ->
    [true] bajo el high watermark
   *[false] no está bajo el high watermark
}
