# en: c9113c86
controllers = controladores
# en: dfcd028f
log = log de metadatos
# en: 693fcf1d
state = { $state ->
    [active] deciden { $majority } de { $voters }
    [electing] habrá elección
   *[no-majority] sin mayoría
}
# en: c78e446b
whyState = ¿Por qué? El estado de los controladores
# en: 2726832e
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; se truncará
    [committed] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; confirmado
    [uncommitted] { OFFSETS($offset, $records) }, época { $epoch }: { $change }; no se sabe si está confirmado
   *[other] { OFFSETS($offset, $records) }, época { $epoch }: { $change }
}
# en: 941c6059
emptyBatch = vacío
# en: c3ca75a8
logEnd = log hasta { $offset }
# en: 5ead60e8
uncommitted = { $count ->
    [1] { $count } registro sin confirmar
   *[other] { $count } registros sin confirmar
}
# en: b661195e
cutOff = aislado de { $names }
# en: 87126acd
isolated = aislado
# en: 7c89550a
firstLine = { $change ->
    [elected] nuevo
    [voters] votan
    [registered] { $subject }
    [unregistered] { $subject }
    [disks] { $subject }
    [fenced] { $subject }
    [unfenced] { $subject }
    [stopping] { $subject }
    [topic] topic
    [deleted] borrar
    [leader] { $subject }
    [isr] ISR
    [replicas] asignar
    [config] ajuste
   *[producer-ids] ids de
}
# en: 0e2470cd
secondLine = { $change ->
    [elected] líder
    [voters] { $subject }
    [registered] inicia
    [unregistered] de baja
    [disks] disco
    [fenced] fuera
    [unfenced] listo
    [stopping] se apaga
    [topic] { $subject }
    [deleted] { $subject }
    [leader] lidera
    [isr] { $subject }
    [replicas] { $subject }
    [config] cambia
   *[producer-ids] product.
}
# en: 98601b30
change = { $change ->
    [elected] { $subject } lidera el quórum
    [voters] los votantes son { $subject }
    [registered] { $subject } se registra
    [unregistered] { $subject } se da de baja
    [disks] ha fallado un directorio de logs de { $subject }
    [fenced] { $subject } queda excluido
    [unfenced] { $subject } queda readmitido
    [stopping] { $subject } está en apagado controlado
    [topic] se crea el topic { $subject }
    [deleted] se borra el topic { $subject }
    [leader] el líder de una partición es { $subject }
    [isr] el ISR de una partición es { $subject }
    [replicas] se asignan las réplicas de { $subject }
    [config] cambia un ajuste
   *[producer-ids] { $subject } recibe un bloque de ids de productor
}
# en: 1c8ec5c7
role = { $role ->
    [leader] { $isActive ->
        [true] ★ activo
       *[false] ☆ hace de líder
    }
    [follower] sigue
    [observer] observa
    [prospective] busca votos
    [candidate] { $votes } de { $majority } votos
    [resigned] renunció
   *[unattached] { $hasVoted ->
        [true] ya votó
       *[false] sin líder
    }
}
# en: e0e619f0
sameNode = un nodo con { NODE($node) }
