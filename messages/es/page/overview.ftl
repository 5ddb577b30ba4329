# en: ad870dad
label = Todas las particiones: una fila por broker, una columna por partición
# en: ceffba54
find = buscar partición
# en: 881ef70c
onlyTroubled = solo con problemas
# en: 102b3e49
health =
    .w = todas las réplicas sincronizadas
    .u = subreplicada
    .m = bajo ISR mín.
    .n = sin líder
# en: 6256165d
pageRange = { $first }–{ $last } de { $total }
# en: 9b32de3a
previous = Particiones anteriores
# en: 816934ec
next = Particiones siguientes
# en: 82d20bc4
leads = lidera { $count }
# en: 3802e15c
inSync = { $count } de { $of } sincronizadas
# en: f0302e4b
recordsBehind = −{ $count }
# en: ddf98c78
legendSummary = Elige una partición para ver sus logs. Qué significan las casillas
# en: 1f0ea44b
legend = El número es el final del log. { $leader } líder · { $preferred } líder preferido · { $eligible } elegible
    (ELR) · { $joining } entra al ISR · relleno parcial: atrasada · discontinuo: fuera del ISR · rayado: offline · marco
    doble: su log diverge · línea ondulada: con problemas
# en: b12004bf
partitionCount = { $count ->
    [1] { $count } partición
   *[other] { $count } particiones
}
# en: 8d09b6ea
found = { $count ->
    [1] { $found } de { $count } partición
   *[other] { $found } de { $count } particiones
}
# en: 50820d01
troubled =
    .noLeader = { $count } sin líder
    .underMinIsr = { $count } bajo ISR mín.
    .underReplicated = { $count } subreplicada
