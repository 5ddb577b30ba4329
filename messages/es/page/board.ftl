broker = broker { $id }
rack = rack { $rack }
state =
    .starting = iniciando
    .running = { "" }
    .fenced = excluido
    .stopping = se apaga
    .paused = pausa
    .down = caído
slowDisk = disco lento
epoch = época { $epoch }
isr = { COUNT($isr) ->
    [0] ISR vacío
   *[other] ISR { $isr }
}
noLeader = sin líder
underReplicated = subreplicada
underMinIsr = bajo ISR mín.
leader = líder
believesToLead = cree liderar, época { $epoch }
notYetLeader = elegido sin saberlo
follower = seguidor
followerInEpoch = seguidor, época { $epoch }
logOnDisk = offline, con log
offline = offline
noReplica = sin réplica
membership =
    .in = en ISR
    .out = fuera de ISR
    .joining = entra al ISR
    .leaving = sale del ISR
preferred = preferido
inElr = ELR
adding = se añade
removing = se retira
highWatermark = HW { $offset }
savedOffset = guardó { $offset }
flushedOffset = { $offset } en disco
tileRole =
    .leader = líder
    .believes = cree liderar
    .follower = seguidor
    .offline = offline
tileDescription = { $behind ->
    [0] { $partition } en el broker { $broker }: { $marks }, offset final { $end }
   *[other] { $partition } en el broker { $broker }: { $marks }, offset final { $end }, { $behind } por detrás
}
brokers = brokers
replicaOn = { $partition } en el broker { $broker }
offsetsDescription = { $highWatermark ->
    [none] Offset inicial { $logStartOffset }, high watermark desconocido, offset final { $logEndOffset }.
   *[other] Offset inicial { $logStartOffset }, high watermark { $highWatermark }, offset final { $logEndOffset }.
}
flushedDescription = Volcado a disco por debajo de { $offset }.
divergenceDescription = Desde { $offset }, su log no es el del líder.
followerDescription = { $offset ->
    [-1] No sabe nada del broker { $broker } en esta época.
   *[other] Sabe que el broker { $broker } está en { $offset }.
}
consumerDescription = El consumidor { $node } está en { $position }.
acks = acks={ $acks }
fetchAt = { $offset ->
    [none] fetch
   *[other] fetch en { $offset }
}
recordCount = { $count ->
    [1] { $count } registro
   *[other] { $count } registros
}
recordRange = { $count ->
    [1] registro { $first }
   *[other] registros { $first }–{ $last }
}
nothingNew = nada nuevo
acknowledgedRange = { $first ->
    [none] ack
   *[other] { $count ->
        [1] ack de { $first }
       *[other] ack de { $first }–{ $last }
    }
}
held = retenido
addedLatency = entre { $one } y { $other }: cada mensaje tarda { $ms } ms más
connection = Conexión entre { $one } y { $other }
parkedRequest = { $kind ->
    [produce] espera HW { $offset }
   *[other] fetch en { $offset } espera
}
timeLeft = máximo { DURATION($micros) } más
parkedDescription = En espera en el broker { $broker }, de { $from }: { $what }
messageDescription = { $api } de { $from } a { $to }: { $what }
recordPlace = Offset { $offset }, época { $epoch }
recordName = registro { $name }
transactionRoles =
    .open = en una transacción abierta
    .committed = en una transacción confirmada
    .aborted = en una transacción abortada
    .commit-marker = un marcador de commit
    .abort-marker = un marcador de aborto
noKey = sin clave
key = clave { $key }
noValue = sin valor
value = valor { $value }
fromProducer = de { $producer }
committed = { $isCommitted ->
    [true] bajo el high watermark
   *[false] no está bajo el high watermark
}
