# en: 7af4edf5
n-records = { $records ->
    [1] { $records } registro
   *[other] { $records } registros
}
# en: 1c5b27da
records-named = { COUNT($names) ->
    [1] el registro { $names }
   *[other] los registros { AND($names) }
}
# en: a7210ed8
records-between = los { $count } registros de { $first } a { $last }
# en: 6d7e49aa
records-at = { $named ->
    [none] { $count ->
        [1] el
       *[other] los
    } { OFFSETS($first, $count) }
   *[other] { $named } ({ OFFSETS($first, $count) })
}
# en: 3d1b3a15
n-members = { $members ->
    [1] { $members } miembro
   *[other] { $members } miembros
}
# en: 9648b32c
n-partitions = { $partitions ->
    [1] { $partitions } partición
   *[other] { $partitions } particiones
}
# en: b0bfc4bc
broker-list = { COUNT($brokers) ->
    [1] el broker { $brokers }
   *[other] los brokers { AND($brokers) }
}
# en: 435533de
sentences = { JOIN($all, separator: " ") }
# en: 43c3b3b7
not-known = se desconoce
# en: 5c71ddcc
rebalance-cause = { $cause ->
    [joined] { NODE($member) } se unió
    [rejoined] { NODE($member) } pidió otra asignación
    [left] { NODE($member) } se fue
    [session-expired] { NODE($member) } no envió latidos en toda una sesión y fue expulsado
    [too-slow] { NODE($member) } no hizo su parte dentro de max.poll.interval.ms y fue expulsado
    [topics-changed] cambiaron las particiones de sus topics
    [write-failed] su asignación no se replicó en __consumer_offsets
   *[other] { $cause }
}
# en: 6c20841a
halt-cause = { $why ->
    [disk-full] su disco estaba lleno
    [disk-broken] se rompió un disco del que no puede prescindir
    [duplicate-logs] encontró la misma partición en dos directorios de logs ("Duplicate log directories")
    [misplaced-metadata-log] encontró su log de metadatos en un directorio que ya no está configurado para él
    [two-leaders] supo de un segundo líder en una misma época del quórum
    [forgotten-leadership] el quórum lo nombra líder de una época que su disco no recuerda
    [logs-differ] su log de metadatos contradice el del líder del quórum
    [committed-records-missing] al líder del quórum le faltan metadatos que él sabe confirmados
    [registration-timed-out] no pudo registrarse en un controlador dentro de initial.broker.registration.timeout.ms
   *[other] { $why }
}
