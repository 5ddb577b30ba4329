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
# en: 4f3f2f8f
followerLag = atraso { DURATION($micros) }
# en: 2ccde23e
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW espera a nadie
    [1] HW espera a broker { $ids }
   *[other] HW espera a brokers { $ids }
}
# en: 65c8af11
active = activo
# en: 78ad166e
metadata = metadatos
# en: 1dbad9ce
metadataOffset = offset { $offset }
# en: e652ed70
metadataBehind = metadatos −{ $count }
# en: 18657e3e
everyBrokerHasMetadata = todo broker en marcha los tiene
# en: 916dada8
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
# en: f1856711
waitedFor = { $request }, desde hace { DURATION($micros) }
# en: 2133b883
connectionState = { $from } → { $to } { $state }
