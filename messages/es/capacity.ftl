# en: 67b21e96
bottleneck = { $kind ->
    [leader-throttle] el límite de líder del broker { $broker } ({ $limit })
    [follower-throttle] el límite de seguidor del broker { $broker } ({ $limit })
    [network-in] la red de entrada del broker { $broker } ({ $limit })
    [network-out] la red de salida del broker { $broker } ({ $limit })
    [disk] el disco del broker { $broker } ({ $limit })
   *[other] { $kind }
}
# en: 25499937
event-acted-with-throttle = { $acted } El límite de velocidad es { $rate }.
# en: 0ad74812
event-given-with-size = { $records ->
    [1] { $given } Su valor ocupa { $size }.
   *[other] { $given } Cada valor ocupa { $size }.
}
# en: b3f12e47
event-disk-full = El broker { $broker } se paró en seco: una escritura no cupo en su disco, que tiene en uso { $used_size } de { $size }. Los registros del disco están intactos.
# en: 4b76d353
event-start-failed = El broker { $broker } terminó durante el arranque: su disco está lleno y no puede escribir su log de metadatos.
# en: 00785b62
event-recovery-began = El broker { $broker } empezó a recuperar sus logs, porque no se había apagado limpiamente. Debe revisar { $size }, y hasta entonces no atiende a nadie.
# en: 29458c26
event-recovery-ended = El broker { $broker } terminó de recuperar sus logs.
# en: 6b3ac6af
event-retention-deleted = { $cause ->
    [size] { event-segments-deleted }, porque el log superaba retention.bytes.
    [time] { event-segments-deleted }, porque las marcas de tiempo de los registros eran más antiguas que retention.ms.
    [log-start] { event-segments-deleted }, porque los registros eran anteriores al offset inicial.
   *[other] { event-segments-deleted }.
}
# en: 21731952
event-segments-deleted = { $segments ->
    [1] El broker { $broker } borró el segmento más antiguo de { $partition } ({ $size })
   *[other] El broker { $broker } borró los { $segments } segmentos más antiguos de { $partition } ({ $size })
}
# en: f9b3974e
event-follower-restarted = El broker { $broker } vació su log, que acababa en { $from }, y sigue en { $to }: su líder ya borró los registros intermedios.
# en: aa8a7e73
event-throttle-changed = { $limit ->
    [none] { event-throttle } se quitó.
   *[other] { event-throttle } se fijó en { $limit }.
}
# en: 9870b0ba
event-throttle = { $is_leader ->
    [true] El límite de líder del broker { $broker }
   *[false] El límite de seguidor del broker { $broker }
}
# en: 59803999
history-expired = Después se borró, por retención o a petición. Eso no cuenta como pérdida.
# en: 9f381009
means-halted = Se paró en seco porque su disco estaba lleno. Sus registros están intactos.
# en: 36ab533a
means-recovering = Está recuperando sus logs tras un apagado no limpio. Hasta que termine no atiende a nadie.
# en: 58b93276
value-part-of = { $part } de { $whole }
# en: 01927624
label-recovery = recuperación del log
# en: d9084bef
value-recovery = faltan { $left } de { $total }, { DURATION($micros) }
# en: ea17ea7d
means-recovery = Revisa todos los segmentos desde el último checkpoint de su punto de recuperación, a la velocidad de su disco.
# en: a11e9248
label-disk-space = espacio en disco
# en: e2b7a6cf
means-disk-space = El espacio que usan sus logs. La primera escritura que no quepa para en seco al broker.
# en: 59f4436d
label-awaiting-deletion = por eliminar
# en: cc0e85bd
means-awaiting-deletion = Los segmentos borrados ocupan su espacio hasta que pasa log.segment.delete.delay.ms.
# en: 005065d1
label-resource = { $kind ->
    [in] red de entrada
    [out] red de salida
   *[disk] velocidad del disco
}
# en: 8bdad63e
means-resource = En uso en este instante: { $produce } por los productores, { $replication } por la replicación y { $consume } por los consumidores.
# en: b25bc88b
label-size = tamaño
# en: 75e39164
means-log-size = El tamaño de todos sus segmentos.
# en: 8fb9683e
means-value-size = El tamaño con el que cuenta el valor. El modelo no guarda esos bytes.
# en: f692dda4
means-message-size = El tamaño de los lotes de registros que lleva.
# en: a1ac52a1
inspect-backlog = Poniéndose al día
# en: d99c1197
label-backlog = atraso
# en: 2a8acfbe
means-backlog = La parte del log del líder que aún no ha copiado.
# en: 1bee2599
label-copy-rate = copia a
# en: a8de968a
means-copy-rate = Un promedio de los próximos segundos. El log del líder crece a { $written }.
# en: 70b27a0b
label-time-left = tiempo restante
# en: 428a7263
value-time-left = { $micros ->
    [none] no se pone al día
   *[other] { DURATION($micros) }
}
# en: 3938f68b
means-time-left = Hasta que se ponga al día, si nada más cambia.
# en: 95bcb084
label-throttled = limitada
# en: cfd122cb
means-throttled = Si se le aplica un límite de velocidad de replicación.
# en: df46f4c2
label-bottleneck = cuello de botella
# en: 0b443f8d
means-bottleneck = El límite que decide a qué velocidad se copian los registros.
# en: a73bd210
label-transferred = transferido
# en: e1355005
means-transferred = La velocidad actual es { $rate }.
# en: d1836e71
means-stalled = No avanza: espera detrás de otro mensaje, o un proceso está en pausa.
# en: 0b74ef7e
ask-backlog = { $partition ->
    [none] ¿Por qué va atrasado el broker { $broker }, y cuándo se pone al día?
   *[other] ¿Por qué va atrasado el broker { $broker } en { $partition }, y cuándo se pone al día?
}
# en: cae4610f
ask-reassignment = ¿Se está trasladando { $partition }, y a qué espera el traslado?
# en: 57d2eccb
asked-still-moving = ¿Por qué no ha terminado el traslado de { $partition }?
# en: 7de4c9d0
ask-disk = ¿Cómo de lleno está el disco del broker { $broker }, y por qué?
# en: 151d08d1
asked-directories = ¿Cómo usa el broker { $broker } sus directorios de logs?
# en: 9de96e03
ask-retention = ¿Qué borra la retención de { $partition }?
# en: bb6922a9
ask-throttle = ¿Frena un límite al broker { $broker } en { $partition }? Si no, ¿por qué?
# en: e89bcdc3
why-backlog = El broker { $broker } aún debe copiar { $bytes } de { $partition }.
# en: 17ba50bd
why-catches-up = { $is_written ->
    [true] Copia a { $rate } mientras el log del líder crece a { $written }, así que se pone al día en aproximadamente { DURATION($ends_in) }.
   *[false] Copia a { $rate }, así que se pone al día en aproximadamente { DURATION($ends_in) }.
}
# en: b2288711
why-does-not-catch-up = No se está poniendo al día: copia a { $rate }, y el log del líder crece a { $written }.
# en: 536cfb76
why-copies-nothing = No se está poniendo al día: no copia nada.
# en: ae9ea8b4
why-no-backlog = El broker { $broker } va como mucho un fetch por detrás del líder de { $partition }.
# en: 1139f6ff
why-bottleneck = El cuello de botella es { $limit }.
# en: 694cf889
why-throttle = { $is_leader ->
    [true] Mientras las réplicas limitadas que lidera superen esta velocidad, no envía registros a sus seguidores fuera del ISR.
   *[false] Mientras sus réplicas limitadas superen esta velocidad, deja de hacer fetch para las atrasadas.
}
# en: af117673
why-throttle-counts-in-sync = { $in_sync ->
    [1] Todo tráfico de { $in_sync } seguidor sincronizado no se frena, pero gasta la misma cuota.
   *[other] Todo tráfico de { $in_sync } seguidores sincronizados no se frena, pero gasta la misma cuota.
}
# en: 49f67664
why-throttle-is-shared = { $out_of_sync ->
    [1] Comparte la velocidad con { $out_of_sync } réplica más que se está poniendo al día.
   *[other] Comparte la velocidad con otras { $out_of_sync } réplicas que se están poniendo al día.
}
# en: d16ee83d
why-copies-from = El broker { $broker } copia { $partition } del broker { $leader }. Cada uno tiene su propio límite,
    que necesita una velocidad en el broker y su réplica en una lista del topic.
# en: de011590
why-throttle-not-set = El broker { $broker } no tiene { $side }.replication.throttled.rate, y su réplica no está en
    { $side }.replication.throttled.replicas.
# en: 396864dd
why-throttle-without-rate = La réplica del broker { $broker } está en { $side }.replication.throttled.replicas, pero eso
    no hace nada: el broker no tiene { $side }.replication.throttled.rate.
# en: db940948
why-throttle-not-listed = El broker { $broker } tiene un { $side }.replication.throttled.rate de { $limit }, pero aquí
    no hace nada: su réplica de { $partition } no está en { $side }.replication.throttled.replicas del topic.
# en: fca7fff1
why-throttle-spares-in-sync = { $is_leader ->
    [true] El límite de líder del broker { $broker } ({ $limit }) no frena a este seguidor, porque está en el ISR.
   *[false] El límite de seguidor del broker { $broker } ({ $limit }) no lo frena, porque su último fetch alcanzó el
        high watermark.
}
# en: 3e00749f
why-throttle-applies = Se aplica { $side }.replication.throttled.rate del broker { $broker } ({ $limit }). Su media en
    la ventana de la cuota es { $measured }, { $is_exceeded ->
    [true] así que la copia se detiene.
   *[false] así que el próximo fetch pasa, por grande que sea.
}
# en: c41778b6
why-transfer = { $api ->
    [Fetch] Se está transfiriendo una respuesta Fetch desde { NODE($from) } hacia { NODE($to) }:
   *[other] Se está transfiriendo una petición { $api } desde { NODE($from) } hacia { NODE($to) }:
} faltan { $left } de { $total }, lo que lleva { DURATION($ends_in) } a la velocidad actual de { $rate }.
# en: c8d7e467
why-transfer-of-backlog = Lleva el atraso de { AND($catching_up) }. { SUBJECT($to) } solo tiene un fetch a la vez con este líder, así que todas sus particiones lo esperan.
# en: 85b8d241
why-shared-with = { COUNT($others) ->
    [0] Nada más usa ese recurso en este instante.
   *[other] Se comparte con { AND($others) }.
}
# en: 725330fe
why-resource-user = { $kind ->
    [produce] los registros que envía { NODE($from) } ({ $rate })
    [consume] las lecturas que hace { NODE($to) } ({ $rate })
    [catch-up] { NODE($to) }, que se pone al día desde { NODE($from) } ({ $rate })
   *[replication] la replicación desde { NODE($from) } hacia { NODE($to) } ({ $rate })
}
# en: d23e428b
why-moving = { COUNT($brokers) ->
    [0] El traslado de { $partition } termina con el próximo cambio del ISR, si las réplicas nuevas cumplen por sí solas min.insync.replicas.
    [1] El traslado de { $partition } termina cuando { broker-list } entre al ISR.
   *[other] El traslado de { $partition } espera a que { broker-list } entren al ISR.
}
# en: c66de26f
why-not-moving = { COUNT($brokers) ->
    [0] No hay ningún traslado de { $partition } en curso.
   *[other] No hay ningún traslado de { $partition } en curso, pero sigue limitada en { broker-list }. kafka-reassign-partitions --verify quita el límite cuando ya no se traslada ninguna partición.
}
# en: 2ea7f079
why-disk-use = { $has_deleted ->
    [true] Los logs del broker { $broker } usan { $used } de { $capacity }. Eso incluye { $deleted } de archivos borrados, que quedan durante log.segment.delete.delay.ms.
   *[false] Los logs del broker { $broker } usan { $used } de { $capacity }.
}
# en: df96f4b4
why-halted = El broker { $broker } se paró en seco porque una escritura no cupo en su disco. Sus registros están intactos. No arranca hasta que su disco tenga más espacio.
# en: a8eab07c
why-needs-space = Los registros del broker { $broker } están intactos, pero no volverá a arrancar hasta que tenga más espacio en disco.
# en: 780a3c74
why-log-size = El log de { $partition } ocupa { $bytes }.
# en: 6e1f9885
why-kept-without-limit = Su topic no tiene límite de tamaño (retention.bytes=-1), y Kafka no borra nada para hacer
    sitio.
# en: 88d5f59b
why-kept-below-limit = No supera retention.bytes ({ $limit }), que no tiene en cuenta el tamaño del disco.
# en: 5ef8d681
why-kept-in-whole-segments = Supera retention.bytes ({ $limit }), pero la retención solo borra segmentos enteros, de
    hasta { $segment } (segment.bytes), y solo mientras quede al menos el límite.
# en: 4a4b86b8
why-kept-until-check = Supera retention.bytes ({ $limit }), pero la retención solo borra registros confirmados, y solo
    en su comprobación cada { DURATION($every) } ({ $setting }).
# en: 632a9d2e
why-limit-per-partition = retention.bytes ({ $limit }) cuenta para cada partición, así que deja que las { $partitions }
    particiones de { $topic } en el broker { $broker } conserven { $total } en total.
# en: 67a4a108
why-recovering = El broker { $broker } no se apagó limpiamente, así que revisa { $total } de sus logs antes de atender a nadie. Faltan { $left }, lo que lleva { DURATION($ends_in) } a los { $rate } de su disco. Hasta entonces su puerto está cerrado, y no pide ser readmitido.
# en: 5af981a3
why-segments-deleted = { $by_size ->
    [true] { why-last-deletion }, porque el log superaba retention.bytes.
   *[false] { why-last-deletion }, porque las marcas de tiempo eran más antiguas que retention.ms. Por defecto las pone el productor, así que pueden ser muy anteriores a la escritura.
}
# en: e593835e
why-last-deletion = La última vez, hace { DURATION($ago) }, la retención borró en el broker { $broker } { $bytes } de { $partition }, hasta el offset { $log_start_offset }
# en: 221a6e03
why-retention = { COUNT($limits) ->
    [0] { $partition } no tiene límite de retención.
   *[other] La retención borra los segmentos más antiguos de { $partition } { JOIN($limits, separator: ", y ") }. La próxima revisión es en { DURATION($next_check_in) }.
} { $segments ->
    [1] El log del líder tiene { $bytes } en { $segments } segmento.
   *[other] El log del líder tiene { $bytes } en { $segments } segmentos.
}
# en: c691eadc
why-retention-bytes = mientras queden al menos { $bytes } (retention.bytes)
# en: 0b118ad8
why-retention-time = { $days ->
    [0] cuando su registro más reciente tiene más de { DURATION($time) } (retention.ms)
    [1] cuando su registro más reciente tiene más de { $days } día (retention.ms)
   *[other] cuando su registro más reciente tiene más de { $days } días (retention.ms)
}
# en: 12a12b2e
narration-device = { $device ->
    [network] la red
    [disk] el disco
   *[both] la red y el disco
}
# en: e24b9fd2
narration-bandwidth = { $rate ->
    [none] Quitaste el límite para { narration-device } en { NODE($nodes) }.
   *[other] Limitaste { narration-device } a { $rate } en { NODE($nodes) }.
}
# en: 65b5caa3
narration-bandwidth-text = { $rate ->
    [none] Los registros ya no tardan ahí.
   *[other] Los productores, la replicación y los consumidores comparten esa velocidad. Solo se notará con registros grandes.
}
# en: 3fbb38b1
narration-capacity = { $size ->
    [none] Quitaste el límite de espacio en disco para { NODE($nodes) }.
   *[other] Fijaste el espacio en disco en { $size } para { NODE($nodes) }.
}
# en: bd490084
narration-capacity-text = { $size ->
    [none] A un broker que se paró en seco aún hay que arrancarlo.
   *[other] La primera escritura que no quepa para en seco al broker. Uno que se paró sigue caído hasta que se arranca.
}
# en: 5260ffa6
narration-config-broker = Pediste fijar { AND($settings) } para { NODE($nodes) }.
# en: 2e15038c
narration-config-broker-text = Un límite de velocidad solo se aplica a las réplicas que su topic indica como limitadas.
# en: 46b767b6
narration-move-throttle = La copia está limitada a { $rate }, hasta que se verifique el traslado.
# en: baaaad3a
narration-throttle-not-set = El traslado no empezó.
# en: f5b49288
narration-throttle-not-set-why = La herramienta fija primero el límite en cada broker del traslado, y no obtuvo
    respuesta desde { broker-list }.
# en: b6f66010
narration-without-throttle = La misma reasignación sin límite se salta ese paso.
# en: ff907b7a
narration-verify = Verificaste el traslado.
# en: f3e038c2
narration-verify-text = { $preserve_throttles ->
    [true] Los límites de velocidad quedan como están.
   *[false] Si ya no se traslada ninguna partición, eso también quita los límites de velocidad.
}
# en: 60dab64a
narration-rack = { $capital ->
    [true] El rack { $rack }
   *[false] el rack { $rack }
}
# en: 0afd1b3f
narration-rack-replicas = { $partitions ->
    [0] Todas las particiones tienen alguna réplica que no está en { broker-list }.
    [1] { $partitions } partición solo tiene réplicas en { broker-list }.
   *[other] { $partitions } particiones solo tienen réplicas en { broker-list }.
}
# en: c5e0e2cc
narration-rack-too-few = { $inside } de las { $replicas } réplicas de { $partition } { $inside ->
    [one] está
   *[other] están
} en { broker-list }. Quedan menos de las { $needed } que necesita acks=all (min.insync.replicas).
# en: 3242dd17
narration-split = Dividiste la red: { NODE($side) } a un lado, { NODE($other) } al otro.
# en: 0d607a7c
narration-split-text = Nada pasa entre los dos lados. Un proceso que no está en ninguno no se ve afectado.
# en: f94139a7
narration-split-controller = { COUNT($brokers) ->
    [0] La división no impide a ningún broker comunicarse con { NODE($node) }, el controlador activo.
    [1] { CAPITALIZE(broker-list) } no puede comunicarse con { NODE($node) }, el controlador activo.
   *[other] { CAPITALIZE(broker-list) } no pueden comunicarse con { NODE($node) }, el controlador activo.
}
# en: a6f949d5
narration-halted = { COUNT($brokers) ->
    [1] El broker { $brokers } se paró en seco: su disco está lleno.
   *[other] Los brokers { AND($brokers) } se pararon en seco: sus discos están llenos.
}
# en: 51491fa3
narration-halted-text = Los registros del disco están intactos.
# en: 7b0813bf
narration-recovering = El broker { $broker } está recuperando sus logs.
# en: 890c97d5
narration-recovering-why = No se apagó limpiamente, así que revisa { $size } a { $rate }. Hasta entonces no atiende a nadie.
# en: 84d03418
narration-copying = { COUNT($brokers) ->
    [1] El broker { $brokers } sigue
   *[other] Los brokers { AND($brokers) } siguen
} copiando { $partition }; el cuello de botella es { $limit }.
# en: 6a6819ba
narration-not-catching-up = { COUNT($brokers) ->
    [1] El broker { $brokers } no se pone al día
   *[other] Los brokers { AND($brokers) } no se ponen al día
} en { $partition }; el cuello de botella es { $limit }.
# en: 15e7214f
narration-transfer = Los registros desde { NODE($from) } hacia { NODE($to) } están limitados por { $limit }.
# en: 27ceeb79
narration-retention-deleted = { $by_size ->
    [true] La retención borró los registros más antiguos de { $partition } (retention.bytes).
   *[false] La retención borró los registros más antiguos de { $partition }, cuyas marcas de tiempo eran más antiguas que retention.ms.
}
# en: fc32f98f
narration-follower-restarted = La retención adelantó al broker { $broker }: vació su log de { $partition } y volvió a empezar por el inicio del log del líder.
# en: 48491a8f
narration-change-halted = { SUBJECT($node) } se paró en seco: { halt-cause }.
# en: e8c1402c
narration-change-recovery-began = { SUBJECT($node) } empezó a recuperar sus logs: no se había apagado limpiamente.
# en: fc108640
narration-change-recovery-ended = { SUBJECT($node) } terminó de recuperar sus logs.
# en: de049670
narration-change-retention = { $why ->
    [size] { SUBJECT($node) } borró los segmentos más antiguos de { $partitions }: el log superaba retention.bytes.
    [time] { SUBJECT($node) } borró los segmentos más antiguos de { $partitions }: las marcas de tiempo de sus registros eran más antiguas que retention.ms. Por defecto las pone el productor.
   *[other] { SUBJECT($node) } borró los segmentos más antiguos de { $partitions }.
}
# en: 091a37b4
narration-change-follower-restarted = { SUBJECT($node) } vació su log de { $partitions }: el líder había borrado los registros que necesitaba a continuación.
# en: 77f4e6b3
why-never-finishes = Un nuevo plan para { $partition } sustituyó a otro que seguía en curso. Kafka mantuvo { broker-list } en la lista de réplicas por añadir, aunque el nuevo plan { COUNT($brokers) ->
    [1] lo
   *[other] los
} quita. Una reasignación solo termina cuando todas las réplicas añadidas están en el ISR, y las que se están quitando no cuentan.
