title = Interior
messagesHeading = En tránsito o en espera
noMessages = nada
more = y { $count } más
logEnd = LEO { $offset }
lastStable = LSO { $offset }
logStart = inicia en { $offset }
notHeardYet = el líder no sabe de él
followerLag = atraso { DURATION($micros) }
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW espera a nadie
    [1] HW espera a broker { $ids }
   *[other] HW espera a brokers { $ids }
}
leaderKnowledge = { $offset ->
    [-1] El líder no sabe nada del broker { $follower } en esta época
   *[other] El último fetch del broker { $follower } le dijo al líder que tiene todo lo anterior a { $offset }
}
active = activo
metadata = metadatos
metadataOffset = offset { $offset }
metadataBehind = metadatos −{ $count }
everyBrokerHasMetadata = todo broker en marcha está al día
brokerBehind = { $count ->
    [1] broker { $id }: { $count } registro menos
   *[other] broker { $id }: { $count } registros menos
}
elr = ELR { $ids }
minInsync = min.insync.replicas { $count }
sent = envió { $count }
acknowledged = acks { $count }
failed = fallos { $count }
waiting = { $count } en acumulador
inFlight = { $count } en vuelo
position = { $offset ->
    [none] posición sin dato
   *[other] posición { $offset }
}
lag = lag { $lag }
waitedFor = { $request }, desde hace { DURATION($micros) }
connectionState = { $from } → { $to } { $state }
