# en: db605b50
members = { $count ->
    [1] { $count } miembro
   *[other] { $count } miembros
}
# en: d316be2f
name = grupo { $name }
# en: 22c0f4f2
lag = { $lag ->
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
# en: 0511c95b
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
# en: 3600cf78
doesNotPoll = no hace poll
# en: 140038ed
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
