label = Todas las particiones: una fila por broker, una columna por partición
find = buscar partición
onlyTroubled = solo con problemas
health =
    .w = todas las réplicas al día
    .u = subreplicada
    .m = bajo ISR mín.
    .n = sin líder
pageRange = { $first }–{ $last } de { $total }
previous = Particiones anteriores
next = Particiones siguientes
leads = lidera { $count }
inSync = { $count } de { $of } al día
recordsBehind = −{ $count }
legendSummary = Elige una partición para ver sus logs. Qué significan las casillas
legend = El número es el final del log. { $leader } líder · { $preferred } líder preferido · { $eligible } elegible
    (ELR) · { $joining } entra al ISR · relleno parcial: atrasada · discontinuo: fuera del ISR · rayado: offline · marco
    doble: su log diverge · línea ondulada: con problemas
partitionCount = { $count ->
    [1] { $count } partición
   *[other] { $count } particiones
}
found = { $count ->
    [1] { $found } de { $count } partición
   *[other] { $found } de { $count } particiones
}
troubled =
    .noLeader = { $count } sin líder
    .underMinIsr = { $count } bajo ISR mín.
    .underReplicated = { $count } subreplicada
