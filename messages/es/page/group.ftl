members = { $count ->
    [1] { $count } miembro
   *[other] { $count } miembros
}
name = grupo { $name }
lag = { $lag ->
    [none] lag sin dato
   *[other] lag { $lag }
}
epochLabel = { $protocol ->
    [classic] generación { $epoch }
   *[other] época grupo { $epoch }
}
whyLag = ¿Por qué? El lag del grupo { $name }
coordinator = { $coordinator ->
    [none] sin coordinador
   *[other] { $loading ->
        [true] broker { $coordinator } lo carga
       *[false] broker { $coordinator } coordina
    }
}
inPartition = { $words }, en { $partition }
addMember = Añadir miembro
moreMembers = +{ $count } más
position = { $node } leerá { $offset }
    .short = { $node } en { $offset }
saved = { $group } guardó { $offset }
    .short = guardó { $offset }
pending = { $offset } si hay commit
    .short = pendiente { $offset }
nothingSaved = sin offset
noMembers = sin miembros
rebalancing = rebalanceo
reads = lee { $partitions }
holds = tiene { $partitions }
doesNotPoll = no hace poll
hasNoPartition = sin partición
notAMember = no es miembro
partitionCount = { $count ->
    [1] { $count } partición
   *[other] { $count } particiones
}
recordKinds =
    .empty = vacío
    .open = abre
    .commit = commit
    .abort = abort
    .done = fin
    .delete = borra
    .group = grupo
savedAt = en { $offset }
