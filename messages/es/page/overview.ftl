# en: ceffba54
find = buscar partición
# en: 442c680b
onlyTroubled = solo con problemas
# en: 6256165d
pageRange = { $first }–{ $last } de { $total }
# en: 9b32de3a
previous = Particiones anteriores
# en: 816934ec
next = Particiones siguientes
# en: 3802e15c
inSync = { $count } de { $of } sincronizadas
# en: b12004bf
partitionCount = { $count ->
    [1] { $count } partición
   *[other] { $count } particiones
}
# en: c1ec8ad6
troubled =
    .noLeader = { $count } sin líder
    .underMinIsr = { $count } bajo ISR mín.
    .underReplicated = { $count } subreplicada
    .waiting = { $count } con escrituras en espera
# en: 54c60b49
label = Todo el clúster: cada broker con sus particiones
# en: 765667e1
wholeCluster = ‹ Todo el clúster
# en: d041ef04
holds = particiones: { $count }
# en: f81e3ff2
morePartitions = Más particiones en este broker: { $count }
# en: dc55e5c2
moreBrokers = brokers omitidos: { $count }
# en: 7f13878e
noRoomForTiles = sin espacio para las particiones
# en: 6b093432
andInternal = { $partitions } + internas: { $count }
# en: ad6886e1
brokersDown = brokers caídos: { $count } de { $of }
# en: c9d1b7f9
rackActions = Acciones para el rack { $rack }
# en: f68b4e22
tilesOf = casillas: { $topic }
# en: 391a6762
stalled = atasco

# en: 19c8507a
told = lo que sabe el productor
    .short = vista del productor
    .shorter = productor
# en: c17e866e
sent = lo que envió el productor
    .short = lo que envió
    .shorter = env.
# en: 3883c7b2
sendsTo = aún envía al broker { $id }
    .short = al broker { $id }
    .shorter = → { $id }
# en: 75a74eaa
staleLeader = cree liderar
    .short = exlíder
# en: 4d322a9c
watermark = high watermark
    .short = watermark
    .shorter = HW
# en: 5c8ee125
whyStalled = ¿Por qué se frenó?
# en: 2147e80f
whyLost = ¿Por qué la pérdida?
# en: 4459ee96
lost = { $count ->
    [one] ✕ { $count } perdido
   *[other] ✕ { $count } perdidos
}
# en: c1746fb3
lostAfterNumber = { $count ->
    [one] { $count } perdido
   *[other] { $count } perdidos
}
# en: 3441ee43
lostEarlier = { $count ->
    [one] { $count } perdido antes
   *[other] { $count } perdidos antes
}
# en: 6788670b
holdsLost = registros perdidos en su disco: { $count }
# en: abe85b02
truncated = truncó { $count }
    .short = truncó
# en: 891308ba
truncatedLost = { $count ->
    [1] truncó { $count } registro perdido
   *[other] truncó { $count } registros perdidos
}
# en: 84438029
truncatedSomeLost = { $lost ->
    [1] truncó { $count } registros, { $lost } de ellos perdido
   *[other] truncó { $count } registros, { $lost } de ellos perdidos
}
    .short = truncó { $count } (perdidos: { $lost })
# en: a10294de
leavesIsr = sale del ISR en { $seconds } s
    .short = sale en { $seconds } s
    .shorter = { $seconds }s
# en: ef713032
awaitsController = sigue en el ISR hasta que responda el controlador
    .short = falta el controlador
    .shorter = …
# en: 5f66d32a
willReject = El ISR va a quedarse corto: se rechazarán las escrituras con acks=all.
    .short = Se rechazarán escrituras con acks=all.
# en: 727a07a9
allInSync = todas sincronizadas
# en: 3ce0759c
hasRead = leyó { $count }
# en: 1a3bec10
lag = lag { $count }
# en: 293fe411
description = { $partition }: high watermark { $highWatermark }, { $waiting } en espera, { $atRisk } en riesgo, perdidos: { $lost }.
# en: 514639f6
deletedTopic = { $topic } eliminado
# en: 2862f9f2
waits = espera { $time }
# en: 79ce4943
tileDescription = { $behind ->
    [0] { $partition } en el broker { $broker }: { $marks }, offset final { $end }
   *[other] { $partition } en el broker { $broker }: { $marks }, offset final { $end }, { $behind } por detrás
}
