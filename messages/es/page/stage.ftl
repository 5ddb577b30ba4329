stage = El clúster: una fila por broker, una columna por partición
noTopic = sin topic
filesStay = si hay archivos, siguen en disco
morePartitions = +{ $count }
showPartition = Mostrar { $name }
isr = { COUNT($ids) ->
    [0] al día (ISR): nadie
    [1] al día (ISR): broker { $ids }
   *[other] al día (ISR): brokers { $ids }
}
    .short = { COUNT($ids) ->
        [0] ISR: nadie
        [1] ISR: broker { $ids }
       *[other] ISR: brokers { $ids }
    }
    .shorter = ISR: b{ JOIN($ids, separator: " b") }
tooFew = pocas, necesita { $needed } copias
    .short = pocas
    .shorter = pocas
needs = necesita { $needed }
later = { DURATION($micros) } después
verbs =
    .crash = Matar
    .start = Iniciar
    .resume = Seguir
verbOn = { $verb }: { NODE($node) }
others = Detener, pausar, cortar la luz y más: { NODE($node) }
linkVerbOn = { $verb }: del broker { $from } al broker { $to }
topic = Topic { $name }
links =
    .cut = aislado de
    .held = retenido con
    .slow = lento con
    .cutOneWay = sin ruta a
linksBriefly =
    .cut = sin red
    .held = retenido
    .slow = red lenta
leader = ★ líder
stillNamed = aún figura de líder
named = nombrado líder
leaderInOldEpoch = ★ líder, aún en época { $epoch }
down = caído
downBy =
    .stopped = caído: parado
    .crashed = caído: falló
    .power-lost = caído: apagón
    .disk-lost = caído: sin disco
    .halted = caído
membership =
    .in = al día
    .out = no al día
    .joining = entra al ISR
    .leaving = sale del ISR
joined = entró en el ISR
leaderUnaware = el líder no lo sabe
beingWritten = escribiéndose
stillInIsr = aún en el ISR
notAwaited = el líder no lo espera
lastEpoch = el log acaba en la época { $epoch }
eligible = elegible (ELR)
notEligible = no elegible
ledLast = último líder
writeDelay = { DURATION($micros) } por escritura
linkDelay = enlace +{ DURATION($micros) }
logStart = borrado antes de { $offset }
copiesInBursts = copia a ráfagas, quedan { DURATION($micros) }
flag = seguro hasta aquí: high watermark
    .short = seguro: high watermark
    .shorter = high watermark
flagAt = high watermark { $offset }
endsOutOfSight = ← su log acaba en { $offset }
leaderKnows = el líder sabe { $offset }
sequence = #{ $number }
lastStable = últ. offset estable
shownAs = se muestra como
onlyHere = solo aquí
lost = perdido
diverges = se truncará
differs = difiere
truncated = truncado
span =
    .lost = { $names } perd.
    .duplicate = { $names } 2 veces
    .reordered = { $names } en desorden
reused = { $names } perd., offset { $offset } reusado
lag = { $node } lag { $records }
behind = { $records ->
    [1] { $records } registro atrás
   *[other] { $records } registros atrás
}
fetch = fetch { $offset }
fetchesWait = { $count ->
    [1] 1 fetch espera
   *[other] { $count } fetch esperan
}
fetchHeld = fetch retenido
answerHeld = respuesta retenida
oldAnswerHeld = respuesta vieja retenida
refused = rechazado
ackWaits = ack espera
session = sesión acaba en { $seconds } s
lagTime = límite de lag en { $seconds } s
lagTimeOver = supera el límite de lag
controller = controlador
producer = productor
producerTo = productor → { $partition }
consumer = consumidor
readsFrom = del broker { $broker }
readsNext = { COUNT($positions) ->
    [0] { "" }
   *[other] próx. offset { $positions }
}
took = { $result } en { DURATION($micros) }
wasTold = recibió
hasRead = ha leído
told =
    .waiting = espera
    .retrying = reintenta
    .written = ✓ escrito
    .sent = enviado
    .failed = ✕ falló
    .unknown = sin resp.
failedEarlier = ✕ falló antes
toldMark =
    .lost = y perdido
    .duplicate = 2 veces
    .reordered = en desorden
    .stored = y guardado
    .missed = { "" }
readMark =
    .lost = ya perdido
    .duplicate = otra vez
    .reordered = en desorden
    .missed = nunca visto
    .stored = { "" }
send = Enviar registro
loseAnswer = Perder respuesta
loseAnswerHint = Envía un registro y pierde la respuesta del líder en el camino de vuelta
waitFor = y esperar a
acks =
    .none = nadie
    .leader = su líder
    .all = todo el ISR
why = ¿Causa?
stepperUnits =
    .partitions = { $count ->
        [1] partición
       *[other] particiones
    }
    .copies = { $count ->
        [1] copia
       *[other] copias
    }
    .minIsr = mínimo al día
stepperLess =
    .partitions = Menos particiones (empieza de nuevo)
    .copies = Menos copias
    .minIsr = Bajar min.insync.replicas
stepperMore =
    .partitions = Más particiones
    .copies = Más copias
    .minIsr = Subir min.insync.replicas
seconds = { $seconds } s
shortRoles =
    .leaderInOldEpoch = ★ líder
    .believes-to-lead = cree liderar
    .unaware = elegido sin saberlo
    .follows-in-other-epoch = seguidor
    .offline = offline
writtenOnTry = ✓ escrito (intento { $attempts })
linkVerbs =
    .slow = frena
    .cut = corta
    .heal = sana
