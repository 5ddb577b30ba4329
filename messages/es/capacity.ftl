# en: 934ab16d
bottleneck = { $kind ->
    [leader-throttle] el límite de líder del broker { $broker } ({ $limit })
    [follower-throttle] el límite de seguidor del broker { $broker } ({ $limit })
    [network-in] la red de entrada del broker { $broker } ({ $limit })
    [network-out] la red de salida del broker { $broker } ({ $limit })
    [disk] el disco del broker { $broker } ({ $limit })
   *[other] { $kind }
}
# en: dce883a6
event-acted-with-throttle = { $acted } El límite de velocidad es { $rate }.
# en: d0a831a8
event-given-with-size = { $records ->
    [1] { $given } Su valor ocupa { $size }.
   *[other] { $given } Cada valor ocupa { $size }.
}
# en: 8a4964e6
event-disk-full = El broker { $broker } se paró en seco: una escritura no cupo en su disco, que tiene en uso { $used_size } de { $size }. Los registros del disco están intactos.
# en: 0f0ae2cf
event-start-failed = El broker { $broker } terminó durante el arranque: su disco está lleno y no puede escribir su log de metadatos.
# en: acd0c6e9
event-recovery-began = El broker { $broker } empezó a recuperar sus logs, porque no se había apagado limpiamente. Debe revisar { $size }, y hasta entonces no atiende a nadie.
# en: 29458c26
event-recovery-ended = El broker { $broker } terminó de recuperar sus logs.
# en: b42e257a
event-retention-deleted = { $cause ->
    [size] { event-segments-deleted }, porque el log superaba retention.bytes.
    [time] { event-segments-deleted }, porque los registros eran más antiguos que retention.ms.
    [log-start] { event-segments-deleted }, porque los registros eran anteriores al offset inicial.
   *[other] { event-segments-deleted }.
}
# en: 21731952
event-segments-deleted = { $segments ->
    [1] El broker { $broker } borró el segmento más antiguo de { $partition } ({ $size })
   *[other] El broker { $broker } borró los { $segments } segmentos más antiguos de { $partition } ({ $size })
}
# en: 8fdfd818
event-follower-restarted = El broker { $broker } vació su log, que acababa en { $from }, y sigue en { $to }: su líder ya borró los registros intermedios.
# en: aa8a7e73
event-throttle-changed = { $limit ->
    [none] { event-throttle } se quitó.
   *[other] { event-throttle } se fijó en { $limit }.
}
# en: df8dfec5
event-throttle = { $is_leader ->
    [true] El límite de líder del broker { $broker }
   *[false] El límite de seguidor del broker { $broker }
}
# en: 86659cf5
history-expired = Después se borró, por retención o a petición. Eso no cuenta como pérdida.
# en: 9f381009
means-halted = Se paró en seco porque su disco estaba lleno. Sus registros están intactos.
# en: dac5147b
means-recovering = Está recuperando sus logs tras un apagado no limpio. Hasta que termine no atiende a nadie.
# en: 58b93276
value-part-of = { $part } de { $whole }
# en: 01927624
label-recovery = recuperación del log
# en: d9084bef
value-recovery = faltan { $left } de { $total }, { DURATION($micros) }
# en: fa667f02
means-recovery = Revisa todos los segmentos desde el último checkpoint de su punto de recuperación, a la velocidad de su disco.
# en: a11e9248
label-disk-space = espacio en disco
# en: e9f731eb
means-disk-space = El espacio que usan sus logs. La primera escritura que no quepa para en seco al broker.
# en: 59f4436d
label-awaiting-deletion = por eliminar
# en: 024494a5
means-awaiting-deletion = Los segmentos borrados ocupan su espacio hasta que pasa log.segment.delete.delay.ms.
# en: 005065d1
label-resource = { $kind ->
    [in] red de entrada
    [out] red de salida
   *[disk] velocidad del disco
}
# en: 6a2cfc5f
means-resource = En uso en este instante: { $produce } por los productores, { $replication } por la replicación y { $consume } por los consumidores.
# en: b25bc88b
label-size = tamaño
# en: d2598a44
means-log-size = El tamaño de todos sus segmentos.
# en: c59c0987
means-value-size = El tamaño con el que cuenta el valor. El modelo no guarda esos bytes.
# en: 6512507a
means-message-size = El tamaño de los lotes de registros que lleva.
# en: a1ac52a1
inspect-backlog = Poniéndose al día
# en: d99c1197
label-backlog = atraso
# en: 1e11e022
means-backlog = La parte del log del líder que aún no ha copiado.
# en: 66e76d8f
label-copy-rate = copia a
# en: 0a73954e
means-copy-rate = Un promedio de los próximos segundos. El log del líder crece a { $written }.
# en: 70b27a0b
label-time-left = tiempo restante
# en: 428a7263
value-time-left = { $micros ->
    [none] no se pone al día
   *[other] { DURATION($micros) }
}
# en: 6d67a5a3
means-time-left = Hasta que se ponga al día, si nada más cambia.
# en: 95bcb084
label-throttled = limitada
# en: add27667
means-throttled = Si se le aplica un límite de velocidad de replicación.
# en: df46f4c2
label-bottleneck = cuello de botella
# en: bc43ea9e
means-bottleneck = El límite que decide a qué velocidad se copian los registros.
# en: a73bd210
label-transferred = transferido
# en: e1355005
means-transferred = La velocidad actual es { $rate }.
# en: 428cf498
means-stalled = No avanza: espera detrás de otro mensaje, o un proceso está en pausa.
# en: 0f3970d3
ask-backlog = { $partition ->
    [none] ¿Por qué va atrasado el broker { $broker }, y cuándo se pone al día?
   *[other] ¿Por qué va atrasado el broker { $broker } en { $partition }, y cuándo se pone al día?
}
# en: 6d683eba
ask-reassignment = ¿Se está trasladando { $partition }, y a qué espera el traslado?
# en: 75344d6d
asked-still-moving = ¿Por qué no ha terminado el traslado de { $partition }?
# en: cd7cb8c4
ask-disk = ¿Cómo de lleno está el disco del broker { $broker }, y por qué?
asked-directories = ¿Cómo usa el broker { $broker } sus directorios de logs?
# en: e0039364
ask-retention = ¿Qué borra la retención de { $partition }?
# en: 0775b0c8
ask-throttle = ¿Frena un límite al broker { $broker } en { $partition }? Si no, ¿por qué?
# en: 15f34e47
why-backlog = El broker { $broker } aún debe copiar { $bytes } de { $partition }.
# en: cf7a4879
why-catches-up = { $is_written ->
    [true] Copia a { $rate } mientras el log del líder crece a { $written }, así que se pone al día en aproximadamente { DURATION($ends_in) }.
   *[false] Copia a { $rate }, así que se pone al día en aproximadamente { DURATION($ends_in) }.
}
# en: aef61bee
why-does-not-catch-up = No se está poniendo al día: copia a { $rate }, y el log del líder crece a { $written }.
# en: 020726a1
why-copies-nothing = No se está poniendo al día: no copia nada.
# en: ae9ea8b4
why-no-backlog = El broker { $broker } va como mucho un fetch por detrás del líder de { $partition }.
# en: 1139f6ff
why-bottleneck = El cuello de botella es { $limit }.
# en: 6feed989
why-throttle = { $is_leader ->
    [true] Mientras las réplicas limitadas que lidera superen esta velocidad, no envía registros a sus seguidores fuera del ISR.
   *[false] Mientras sus réplicas limitadas superen esta velocidad, deja de hacer fetch para las atrasadas.
}
# en: e6ec1187
why-throttle-counts-in-sync = { $in_sync ->
    [1] Todo tráfico de { $in_sync } seguidor sincronizado no se frena, pero gasta la misma cuota.
   *[other] Todo tráfico de { $in_sync } seguidores sincronizados no se frena, pero gasta la misma cuota.
}
# en: e808008f
why-throttle-is-shared = { $out_of_sync ->
    [1] Comparte la velocidad con { $out_of_sync } réplica más que se está poniendo al día.
   *[other] Comparte la velocidad con otras { $out_of_sync } réplicas que se están poniendo al día.
}
# en: 07b0a1b4
why-copies-from = El broker { $broker } copia { $partition } del broker { $leader }. Cada uno tiene su propio límite,
    que necesita una velocidad en el broker y su réplica en una lista del topic.
# en: e2701785
why-throttle-not-set = El broker { $broker } no tiene { $side }.replication.throttled.rate, y su réplica no está en
    { $side }.replication.throttled.replicas.
# en: 2cca2e8e
why-throttle-without-rate = La réplica del broker { $broker } está en { $side }.replication.throttled.replicas, pero eso
    no hace nada: el broker no tiene { $side }.replication.throttled.rate.
# en: a69c7262
why-throttle-not-listed = El broker { $broker } tiene un { $side }.replication.throttled.rate de { $limit }, pero aquí
    no hace nada: su réplica de { $partition } no está en { $side }.replication.throttled.replicas del topic.
# en: 84ff0bb7
why-throttle-spares-in-sync = { $is_leader ->
    [true] El límite de líder del broker { $broker } ({ $limit }) no frena a este seguidor, porque está en el ISR.
   *[false] El límite de seguidor del broker { $broker } ({ $limit }) no lo frena, porque su último fetch alcanzó el
        high watermark.
}
# en: 2559052f
why-throttle-applies = Se aplica { $side }.replication.throttled.rate del broker { $broker } ({ $limit }). Su media en
    la ventana de la cuota es { $measured }, { $is_exceeded ->
    [true] así que la copia se detiene.
   *[false] así que el próximo fetch pasa, por grande que sea.
}
# en: 5c3c80d6
why-transfer = { $api ->
    [Fetch] Se está transfiriendo una respuesta Fetch desde { NODE($from) } hacia { NODE($to) }:
   *[other] Se está transfiriendo una petición { $api } desde { NODE($from) } hacia { NODE($to) }:
} faltan { $left } de { $total }, lo que lleva { DURATION($ends_in) } a la velocidad actual de { $rate }.
# en: cb1b96ae
why-transfer-of-backlog = Lleva el atraso de { AND($catching_up) }. { CAPITAL_NODE($to) } solo tiene un fetch a la vez con este líder, así que todas sus particiones lo esperan.
# en: 6ff3abbb
why-shared-with = { COUNT($others) ->
    [0] Nada más usa ese recurso en este instante.
   *[other] Se comparte con { AND($others) }.
}
# en: 9db40119
why-resource-user = { $kind ->
    [produce] los registros que envía { NODE($from) } ({ $rate })
    [consume] las lecturas que hace { NODE($to) } ({ $rate })
    [catch-up] { NODE($to) }, que se pone al día desde { NODE($from) } ({ $rate })
   *[replication] la replicación desde { NODE($from) } hacia { NODE($to) } ({ $rate })
}
# en: 57b57ef5
why-moving = { COUNT($brokers) ->
    [0] El traslado de { $partition } termina con el próximo cambio del ISR, si las réplicas nuevas cumplen por sí solas min.insync.replicas.
    [1] El traslado de { $partition } termina cuando { broker-list } entre al ISR.
   *[other] El traslado de { $partition } espera a que { broker-list } entren al ISR.
}
# en: ebb0a824
why-not-moving = { COUNT($brokers) ->
    [0] No hay ningún traslado de { $partition } en curso.
   *[other] No hay ningún traslado de { $partition } en curso, pero sigue limitada en { broker-list }. kafka-reassign-partitions --verify quita el límite cuando ya no se traslada ninguna partición.
}
# en: a163e631
why-disk-use = { $has_deleted ->
    [true] Los logs del broker { $broker } usan { $used } de { $capacity }. Eso incluye { $deleted } de archivos borrados, que quedan durante log.segment.delete.delay.ms.
   *[false] Los logs del broker { $broker } usan { $used } de { $capacity }.
}
# en: 3840dffc
why-halted = El broker { $broker } se paró en seco porque una escritura no cupo en su disco. Sus registros están intactos. No arranca hasta que su disco tenga más espacio.
why-needs-space = Los registros del broker { $broker } están intactos, pero no volverá a arrancar hasta que tenga más espacio en disco.
# en: aed8bb47
why-log-size = El log de { $partition } ocupa { $bytes }.
# en: 2c7e040e
why-kept-without-limit = Su topic no tiene límite de tamaño (retention.bytes=-1), y Kafka no borra nada para hacer
    sitio.
# en: 319dc812
why-kept-below-limit = No supera retention.bytes ({ $limit }), que no tiene en cuenta el tamaño del disco.
# en: 7e3c73f7
why-kept-in-whole-segments = Supera retention.bytes ({ $limit }), pero la retención solo borra segmentos enteros, de
    hasta { $segment } (segment.bytes), y solo mientras quede al menos el límite.
# en: 029d526c
why-kept-until-check = Supera retention.bytes ({ $limit }), pero la retención solo borra registros confirmados, y solo
    en su comprobación cada { DURATION($every) } ({ $setting }).
# en: ed827cde
why-limit-per-partition = retention.bytes ({ $limit }) cuenta para cada partición, así que deja que las { $partitions }
    particiones de { $topic } en el broker { $broker } conserven { $total } en total.
# en: ba8ab84e
why-recovering = El broker { $broker } no se apagó limpiamente, así que revisa { $total } de sus logs antes de atender a nadie. Faltan { $left }, lo que lleva { DURATION($ends_in) } a los { $rate } de su disco. Hasta entonces su puerto está cerrado, y no pide ser readmitido.
# en: 09af2866
why-segments-deleted = { $by_size ->
    [true] { why-last-deletion }, porque el log superaba retention.bytes.
   *[false] { why-last-deletion }, porque los registros eran más antiguos que retention.ms.
}
# en: ce18e529
why-last-deletion = La última vez, hace { DURATION($ago) }, la retención borró en el broker { $broker } { $bytes } de { $partition }, hasta el offset { $log_start_offset }
# en: 602db8a7
why-retention = { COUNT($limits) ->
    [0] { $partition } no tiene límite de retención.
   *[other] La retención borra los segmentos más antiguos de { $partition } { JOIN($limits, separator: ", y ") }. La próxima revisión es en { DURATION($next_check_in) }.
} { $segments ->
    [1] El log del líder tiene { $bytes } en { $segments } segmento.
   *[other] El log del líder tiene { $bytes } en { $segments } segmentos.
}
# en: a8699721
why-retention-bytes = mientras queden al menos { $bytes } (retention.bytes)
# en: f40bc3bc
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
# en: fa35562a
narration-bandwidth = { $rate ->
    [none] Quitaste el límite para { narration-device } en { NODE($nodes) }.
   *[other] Limitaste { narration-device } a { $rate } en { NODE($nodes) }.
}
# en: f14f19de
narration-bandwidth-text = { $rate ->
    [none] Los registros ya no tardan ahí.
   *[other] Los productores, la replicación y los consumidores comparten esa velocidad. Solo se notará con registros grandes.
}
# en: 097ede14
narration-capacity = { $size ->
    [none] Quitaste el límite de espacio en disco para { NODE($nodes) }.
   *[other] Fijaste el espacio en disco en { $size } para { NODE($nodes) }.
}
# en: 21cc9dd0
narration-capacity-text = { $size ->
    [none] A un broker que se paró en seco aún hay que arrancarlo.
   *[other] La primera escritura que no quepa para en seco al broker. Uno que se paró sigue caído hasta que se arranca.
}
# en: 279d43ce
narration-config-broker = Pediste fijar { AND($settings) } para { NODE($nodes) }.
# en: b53f221a
narration-config-broker-text = Un límite de velocidad solo se aplica a las réplicas que su topic indica como limitadas.
# en: 8d7aa1bb
narration-move-throttle = La copia está limitada a { $rate }, hasta que se verifique el traslado.
# en: 7de2e646
narration-throttle-not-set = El traslado no empezó.
# en: 7ed13915
narration-throttle-not-set-why = La herramienta fija primero el límite en cada broker del traslado, y no obtuvo respuesta desde { broker-list }. El mismo traslado sin límite se salta ese paso.
# en: a7f018cb
narration-verify = Verificaste el traslado.
# en: 0c30fc81
narration-verify-text = { $preserve_throttles ->
    [true] Los límites de velocidad quedan como están.
   *[false] Si ya no se traslada ninguna partición, eso también quita los límites de velocidad.
}
# en: 60dab64a
narration-rack = { $capital ->
    [true] El rack { $rack }
   *[false] el rack { $rack }
}
# en: c027aeb6
narration-rack-replicas = { $partitions ->
    [0] Todas las particiones tienen alguna réplica que no está en { broker-list }.
    [1] { $partitions } partición solo tiene réplicas en { broker-list }.
   *[other] { $partitions } particiones solo tienen réplicas en { broker-list }.
}
# en: bbfc72d8
narration-rack-too-few = { $inside } de las { $replicas } réplicas de { $partition } { $inside ->
    [one] está
   *[other] están
} en { broker-list }. Quedan menos de las { $needed } que necesita acks=all (min.insync.replicas).
# en: c8eec53c
narration-split = Dividiste la red: { NODE($side) } a un lado, { NODE($other) } al otro.
# en: ad1409e1
narration-split-text = Nada pasa entre los dos lados. Un proceso que no está en ninguno llega a ambos.
# en: 0c85a874
narration-split-controller = { COUNT($brokers) ->
    [0] La división no impide a ningún broker comunicarse con { NODE($node) }, el controlador activo.
    [1] { CAPITALIZE(broker-list) } no puede comunicarse con { NODE($node) }, el controlador activo.
   *[other] { CAPITALIZE(broker-list) } no pueden comunicarse con { NODE($node) }, el controlador activo.
}
# en: 09a9d7a4
narration-halted = { COUNT($brokers) ->
    [1] El broker { $brokers } se paró en seco: su disco está lleno.
   *[other] Los brokers { AND($brokers) } se pararon en seco: sus discos están llenos.
}
# en: e3182c06
narration-halted-text = Los registros del disco están intactos.
# en: b6d9d66c
narration-halted-others = Otras réplicas copian los mismos registros, así que los discos del mismo tamaño también pueden
    llenarse.
# en: 7b0813bf
narration-recovering = El broker { $broker } está recuperando sus logs.
# en: e7b797c7
narration-recovering-why = No se apagó limpiamente, así que revisa { $size } a { $rate }. Hasta entonces no atiende a nadie.
# en: 84d03418
narration-copying = { COUNT($brokers) ->
    [1] El broker { $brokers } sigue
   *[other] Los brokers { AND($brokers) } siguen
} copiando { $partition }; el cuello de botella es { $limit }.
# en: 6f4c47e3
narration-not-catching-up = { COUNT($brokers) ->
    [1] El broker { $brokers } no se pone al día
   *[other] Los brokers { AND($brokers) } no se ponen al día
} en { $partition }; el cuello de botella es { $limit }.
# en: ba706722
narration-transfer = Los registros desde { NODE($from) } hacia { NODE($to) } están limitados por { $limit }.
# en: 59d9c003
narration-retention-deleted = { $by_size ->
    [true] La retención borró los registros más antiguos de { $partition } (retention.bytes).
   *[false] La retención borró los registros más antiguos de { $partition } (retention.ms).
}
# en: 2670fba8
narration-follower-restarted = La retención adelantó al broker { $broker }: vació su log de { $partition } y volvió a empezar por el inicio del log del líder.
# en: 7db68055
narration-change-halted = { CAPITAL_NODE($node) } se paró en seco: { halt-cause }.
# en: 1dd5b222
narration-change-recovery-began = { CAPITAL_NODE($node) } empezó a recuperar sus logs: no se había apagado limpiamente.
# en: 52829c83
narration-change-recovery-ended = { CAPITAL_NODE($node) } terminó de recuperar sus logs.
# en: b94c4062
narration-change-retention = { $why ->
    [size] { CAPITAL_NODE($node) } borró los segmentos más antiguos de { $partitions }: el log superaba retention.bytes.
    [time] { CAPITAL_NODE($node) } borró los segmentos más antiguos de { $partitions }: eran más antiguos que retention.ms.
   *[other] { CAPITAL_NODE($node) } borró los segmentos más antiguos de { $partitions }.
}
# en: 6bd94f77
narration-change-follower-restarted = { CAPITAL_NODE($node) } vació su log de { $partitions }: el líder había borrado los registros que necesitaba a continuación.
