# en: fc1729f7
event-tool-run = Un operador ejecutó { $program }.
# en: 33ba1bf6
event-actors = { SUBJECT($nodes) }
# en: f84f4fa0
event-acted = { $command ->
    [finish] Empezó la prueba.
    [crash] { event-actors } { COUNT($nodes) ->
        [1] cayó
       *[other] cayeron
    }.
    [stop] { event-actors } { COUNT($nodes) ->
        [1] recibió
       *[other] recibieron
    } SIGTERM, que inicia un apagado controlado.
    [close] { event-actors } { COUNT($nodes) ->
        [1] llamó
       *[other] llamaron
    } a close().
    [start] { event-actors } { COUNT($nodes) ->
        [1] arrancó
       *[other] arrancaron
    }.
    [roll] Empezó un reinicio en { NODE($nodes) }.
    [pause] { event-actors } se { COUNT($nodes) ->
        [1] pausó
       *[other] pausaron
    }.
    [resume] { event-actors } se { COUNT($nodes) ->
        [1] reanudó
       *[other] reanudaron
    }.
    [power-loss] Corte de luz en { NODE($nodes) }: se perdió lo que solo estaba en memoria.
    [lose-disk] Se borró el disco en { NODE($nodes) }.
    [capacity] { $value ->
        [none] Se quitó el límite de espacio en disco para { NODE($nodes) }.
       *[other] El espacio en disco se fijó en { $value } para { NODE($nodes) }.
    }
    [bandwidth] { $value ->
        [none] Se quitó el límite para { event-device } en { NODE($nodes) }.
       *[other] Un operador limitó { event-device } a { $value } en { NODE($nodes) }.
    }
    [slow-disk] { $value ->
        [0] El disco ya no va lento en { NODE($nodes) }.
       *[other] Cada escritura en { NODE($nodes) } tarda ahora { DURATION($value) } más.
    }
    [retention] Se aplicó la retención en { NODE($nodes) } a los registros de { $name } anteriores al offset { $value }.
    [move-replica] { event-actors } recibió la petición de mover { $name } a otro de sus discos.
    [hold-replica] { event-actors } dejó de copiar { narration-followed }.
    [release-replica] { event-actors } puede volver a copiar { narration-followed }.
    [add-broker] { event-actors } se añadió al clúster.
    [add-controller] { event-actors } se añadió como observador.
    [alias] La historia creó un alias para { NODE($nodes) }.
    [isolate] Se cortó la red entre { NODE($nodes) } y los demás brokers y controladores.
    [split] Se dividió la red: { NODE($nodes) } a un lado, { NODE($value) } al otro.
    [cut] Se cortó la red { $link }.
    [heal] Se reparó la red { $link }.
    [slow] { $value ->
        [0] Los mensajes { $link } ya no van lentos.
       *[other] Los mensajes { $link } tardan ahora { DURATION($value) } más.
    }
    [hold] { $value ->
        [true] Las peticiones { $link } están retenidas.
       *[other] Los mensajes { $link } están retenidos.
    }
    [release] Se soltaron los mensajes retenidos { $link }.
    [step] { $value ->
        [1] Se dejó pasar un mensaje retenido { $link }.
       *[other] Se dejaron pasar hasta { $value } mensajes retenidos { $link }.
    }
    [lose] El próximo mensaje { $link } se perderá.
    [reset] Se reiniciaron las conexiones { $link }.
    [producer] Se añadió el productor «{ $nodes }».
    [console-producer] Se añadió el productor de consola «{ $nodes }».
    [consumer] Se añadió el consumidor «{ $nodes }».
    [rate] { $value ->
        [none] { SUBJECT($nodes) } pausó sus envíos.
       *[other] { SUBJECT($nodes) } envía ahora un registro cada { DURATION($value) }.
    }
    [consume] A { NODE($nodes) } se le asignó { $name }.
    [commit] Se pidió a { NODE($nodes) } un commit de su offset.
    [subscribe] { SUBJECT($nodes) } se suscribió a { AND($name) }.
    [unsubscribe] { SUBJECT($nodes) } canceló su suscripción.
    [stop-polling] { SUBJECT($nodes) } dejó de llamar a poll().
    [resume-polling] { SUBJECT($nodes) } vuelve a llamar a poll().
    [request] Se envió una sola petición sobre { $name } para { NODE($nodes) }.
    [transaction-init] { SUBJECT($nodes) } llamó a initTransactions().
    [transaction-begin] { SUBJECT($nodes) } llamó a beginTransaction().
    [transaction-commit] { SUBJECT($nodes) } llamó a commitTransaction().
    [transaction-abort] { SUBJECT($nodes) } llamó a abortTransaction().
    [transaction-offsets] { SUBJECT($nodes) } llamó a sendOffsetsToTransaction().
    [transaction-copy] { SUBJECT($nodes) } empezó a copiar los registros de un consumidor en una transacción.
    [kafka-transactions-abort] Un operador pidió abortar una transacción colgada.
    [kafka-transactions-force-terminate] Un operador pidió terminar una transacción.
    [groups-reset-offsets] Un operador pidió restablecer los offsets del grupo { $name }.
    [groups-delete] Un operador pidió borrar el grupo { $name }.
    [topic] Un operador pidió crear el topic { $name }.
    [create-partitions] Un operador pidió { $value } particiones para { $name }.
    [delete-topic] Un operador pidió borrar el topic { $name }.
    [elect] { event-election-asked }
    [elect-each] { event-election-asked }
    [reassign] Un operador pidió mover { $name } a las réplicas { $value }.
    [reassign-plan] Un operador pidió mover { AND($name) }.
    [reassign-cancel] Un operador pidió cancelar el traslado de { AND($name) }.
    [reassign-verify] Un operador verificó el traslado de { AND($name) }.
    [unregister] Un operador pidió dar de baja { NODE($nodes) }.
    [add-voter] Un operador pidió añadir { NODE($nodes) } a los votantes.
    [remove-voter] Un operador pidió quitar { NODE($nodes) } de los votantes.
    [config-topic] Un operador pidió fijar { AND($value) } para { $name }.
    [config-cluster] Un operador pidió fijar { AND($value) } para todo el clúster.
    [config-broker] Un operador pidió fijar { AND($value) } para { NODE($nodes) }.
    [config-process] { event-configured }
    [config-producer] { event-configured }
    [config-consumer] { event-configured }
    [rule] { $value ->
        [true] Se activó la regla { $name }.
       *[false] Se desactivó la regla { $name }.
    }
   *[other] La historia ejecutó su comando «{ $command }».
}
# en: 064da17e
event-configured = Un operador fijó { AND($value) } para { NODE($nodes) }.
# en: 3a92fb6c
event-election-asked = { $value ->
    [true] Un operador pidió una elección no limpia.
   *[false] Un operador pidió una elección del líder preferido.
}
# en: 12093665
event-given = { COUNT($keys) ->
    [0] { SUBJECT($producer) } recibió { n-records } para { $topic }.
    [1] { SUBJECT($producer) } recibió { n-records } para { $topic }, clave { $keys }.
   *[other] { SUBJECT($producer) } recibió { n-records } para { $topic }, claves { AND($keys) }.
}
# en: 45a48b30
event-given-at-rate = { SUBJECT($producer) } recibe { n-records } para { $topic }, { $rate } por segundo.
# en: 0795b96f
event-given-endlessly = { SUBJECT($producer) } recibe desde ahora registros para { $topic }, { $rate } por segundo.
# en: 718e0002
event-produce-sent = { SUBJECT($producer) } envió { $what } al broker { $to } con acks={ $acks }.
# en: de55cf9e
event-appended = El broker { $broker } añadió { $what }. LEO { $base_offset } → { $log_end_offset }; el high watermark sigue en { $high_watermark }.
# en: e1e7d0c2
event-acknowledged = { $acks ->
    [0] { SUBJECT($producer) } da por { $records ->
        [1] enviado
       *[other] enviados
    } { $what }. Con acks=0 ningún broker responde.
    [1] { event-acknowledged-after }, porque el líder { $records ->
        [1] lo
       *[other] los
    } escribió (acks=1).
   *[all] { event-acknowledged-after }, porque todas las réplicas sincronizadas { $records ->
        [1] lo
       *[other] los
    } tienen (acks=all).
}
# en: 513f5082
event-acknowledged-after = { $base_offset ->
    [none] { SUBJECT($producer) } recibió el ack para { $what }, { DURATION($after) } después del envío
   *[other] { SUBJECT($producer) } recibió el ack ({ OFFSETS($base_offset, $records) }) para { $what }, { DURATION($after) } después del envío
}
# en: b853d4b0
event-send-failed = { $ever_sent ->
    [true] { SUBJECT($producer) } abandonó { $what }. { error-explained } Salvo que todos los intentos se rechazaran antes de escribir, el lote aún puede estar guardado.
   *[false] { SUBJECT($producer) } abandonó { $what }. { error-explained } El lote nunca salió del cliente.
}
# en: 969348de
event-duplicate-recognised = El broker { $broker } ya tenía el número de secuencia { $sequence } de este productor: { n-records }, en el offset { $base_offset }. No escribió nada, y responde como la primera vez.
# en: 2b600666
event-producer-epoch-bumped = { $epoch ->
    [none] { SUBJECT($producer) } agotó sus épocas y pide otro id de productor.
   *[other] { SUBJECT($producer) } subió su época a { $epoch }. Sus números de secuencia vuelven a 0.
}
# en: c2b04566
event-refused = El broker { $broker } rechazó un { $api } que envió { NODE($from) }. { error-explained }
# en: 06d87e88
event-answered = { $error ->
    [none] { SUBJECT($from) } respondió al { $api } de { NODE($client) }.
   *[other] { SUBJECT($from) } respondió con un error al { $api } de { NODE($client) }. { error-explained }
}
# en: ff800400
event-copied = El broker { $broker } copió { $what } del broker { $leader }. El broker { $leader } aún no lo sabe.
# en: f3d8e7c8
event-fetched-first = El broker { $broker } pidió desde el offset { $fetch_offset }: su primer fetch en esta época. Ahora el broker { $leader } conoce su offset final.
# en: 27546b74
event-fetched-more = El broker { $broker } pidió desde el offset { $fetch_offset }. Así supo el broker { $leader } que tiene todo lo anterior: { $knew } → { $fetch_offset }.
# en: 7f672ed7
event-fetched-less = El broker { $broker } pidió desde el offset { $fetch_offset }. Así supo el broker { $leader } que tiene menos que antes: { $knew } → { $fetch_offset }.
# en: db39896f
event-fetch-answered = { $records ->
    [0] El broker { $leader } envió su respuesta para { broker-list }: ningún registro y su high watermark, { $high_watermark }.
   *[other] El broker { $leader } envió su respuesta para { broker-list }: { $what } y su high watermark, { $high_watermark }.
}
# en: 8ed70a36
event-high-watermark-moved = { $committed ->
    [0] High watermark { $from } → { $to }.
    [1] High watermark { $from } → { $to }: { $what } está confirmado, y los consumidores pueden leerlo.
   *[other] High watermark { $from } → { $to }: { $what } están confirmados, y los consumidores pueden leerlos.
}
# en: 8b358177
event-high-watermark-heard = El broker { $broker } recibió el high watermark: { $from } → { $to }.
# en: cea25cb6
event-high-watermark-restored = El broker { $broker } recuperó de su disco un high watermark de { $to }.
# en: fd614eb7
event-truncated = El broker { $broker } truncó su log: LEO { $from } → { $to }. El log de su líder no tiene { $what } de esa época.
# en: 0d819e28
event-isr-changed = ISR { $from } → { $to }, escrito por el controlador.
# en: 04fbfe40
event-isr-under-minimum = { $holds_high_watermark ->
    [false] { event-isr-changed } Son menos que min.insync.replicas={ $min_insync_replicas }: acks=all se rechaza.
   *[true] { event-isr-changed } Son menos que min.insync.replicas={ $min_insync_replicas }: acks=all se rechaza y el high watermark no puede avanzar.
}
# en: 08122a82
event-isr-proposed = { COUNT($reasons) ->
    [0] El broker { $broker } pidió al controlador el ISR { $from } → { $to }.
   *[other] El broker { $broker } pidió al controlador el ISR { $from } → { $to }: { JOIN($reasons, separator: "; ") }.
}
# en: 82f63261
event-reason-lagging = el broker { $broker } llevaba { DURATION($behind_for) } sin ponerse al día y está en { $log_end_offset }
# en: 8f880104
event-reason-never-caught-up = el broker { $broker } no había alcanzado ni una vez el final del log de este líder
# en: 75017709
event-reason-caught-up = el broker { $broker } alcanzó el high watermark
# en: 82af8fac
event-proposal-refused = El controlador rechazó el ISR que propuso el broker { $broker }. { error-explained }
# en: af311300
event-elr-changed = { COUNT($to) ->
    [0] El ELR se vació; era { $from }.
   *[other] ELR { $from } → { $to }. Sus miembros no están en el ISR, pero el controlador confía en que tienen todos los registros confirmados.
}
# en: a3e98015
event-leader-elected = { $to ->
    [none] Líder { $from } → ninguno en la época { $epoch }. Ninguna réplica puede liderar: la partición está offline.
   *[other] { $unclean ->
        [true] Líder { $from } → { $to }, en la época { $epoch }. No estaba sincronizado: pueden perderse registros confirmados.
       *[false] Líder { $from } → { $to }, en la época { $epoch }.
    }
}
# en: dec67fcc
event-became-leader = El broker { $broker } pasó a ser líder en la época { $epoch }, con LEO { $log_end_offset } y high watermark { $high_watermark }.
# en: d3c6b933
event-became-follower = { $leader ->
    [none] El broker { $broker } supo de la época { $epoch }: no hay líder, así que no hace fetch.
   *[other] El broker { $broker } pasó a seguir al broker { $leader } en la época { $epoch }.
}
# en: ebe26049
event-topic-created = Se creó el topic { $topic } con { n-partitions }.
# en: e819e312
event-topic-deleted = El controlador borró el topic { $topic }. Cada broker descarta sus réplicas cuando se entera.
# en: 9cacb2ac
event-partitions-added = { $count ->
    [1] El topic { $topic } recibió la partición { $first }.
   *[other] El topic { $topic } recibió las particiones { $first } a { $last }.
} Desde ahora una clave puede ir a otra partición; los registros quedan donde están.
# en: b1617ffd
event-config-changed = { $is_set ->
    [true] { event-config-owner }: { $name }={ $value }.
   *[false] { event-config-owner }: { $name } volvió a su valor por defecto.
}
# en: 8edb9944
event-config-owner = { $is_topic ->
    [true] { $resource }
   *[false] Todos los brokers
}
# en: ffd79e67
event-replicas-changed = Réplicas de { $partition }: { $from } → { $to }.
# en: 8d87a710
event-replica-deleted = El broker { $broker } borró su réplica de { $partition }, que ya no tiene asignada.
# en: ead098b6
event-log-removed = El broker { $broker } eliminó el directorio de su réplica borrada de { $partition }. El espacio en disco ya está libre.
# en: 5cc43675
event-stray-log-found = El broker { $broker } encontró un log de { $partition } que ya no es suyo y lo renombró como huérfano (stray). Queda en disco hasta que un operador lo borre.
# en: 368e4bce
event-log-start-moved = El broker { $broker } borró los primeros registros de { $partition }: su log empieza en { $to } en vez de { $from }.
# en: 3e70b6e6
event-log-start-restored = El broker { $broker } vuelve a tener registros borrados de { $partition }: su log empieza en { $to } en vez de { $from }. El offset inicial aún no estaba en disco cuando terminó su proceso.
# en: c2f7acf2
event-broker-registered = El broker { $broker } se registró en el controlador y recibió la época de broker { $epoch }.
# en: b40ec604
event-broker-fenced = El controlador excluyó al broker { $broker }. No puede liderar hasta que el controlador vuelva a saber de él.
# en: 63812fac
event-broker-unfenced = El controlador readmitió al broker { $broker }. Puede volver a servir y a entrar en los ISR.
# en: 3df20c97
event-broker-unregistered = El controlador dio de baja al broker { $broker }. Ya no puede liderar ni entrar en un ISR, y sigue en las asignaciones hasta que se reasignen sus réplicas.
# en: 457f9e1b
event-controlled-shutdown-began = El broker { $broker } pidió apagarse. El controlador mueve antes sus liderazgos.
# en: 43b7e152
event-process-started = { SUBJECT($node) } arrancó.
# en: a7d09988
event-process-crashed = { SUBJECT($node) } cayó. Nadie más lo sabe aún.
# en: bb3208b4
event-process-stopped = { SUBJECT($node) } se detuvo.
# en: 3c4be4d2
event-process-paused = { SUBJECT($node) } se pausó, como en una recolección de basura larga. Conserva su estado y no atiende mensajes.
# en: 99856438
event-process-resumed = { SUBJECT($node) } se reanudó. Lee lo que espera en sus sockets antes de que salten sus temporizadores vencidos.
# en: 56f7fb42
event-link-cut = Se cortó la conexión desde { NODE($from) } hacia { NODE($to) }. Los mensajes quedan atascados hasta
    que se repare.
# en: cffcf8f4
event-link-healed = Se reparó la conexión desde { NODE($from) } hacia { NODE($to) }.
# en: dbdb4a42
event-link-held = Los mensajes desde { NODE($from) } hacia { NODE($to) } quedan retenidos en el camino.
# en: 655f7ce9
event-link-slowed = Los mensajes desde { NODE($from) } hacia { NODE($to) } tardan ahora { DURATION($latency) } más.
# en: 299cb431
event-finding = Se violó el invariante { $invariant }: { $text }
# en: c6cdd96e
event-consumer-read = { SUBJECT($consumer) } leyó { $what }. Su posición: { $from } → { $position }.
# en: e48b1685
event-consumer-saved = { SUBJECT($consumer) } guardó el offset { $offset }. Tras un reinicio seguirá desde ahí.
# en: 8b0d3623
event-position-truncated = { SUBJECT($consumer) } retrocedió: posición { $from } → { $to }. El nuevo líder no tiene los registros que había leído ahí.
# en: 24fbcca2
event-position-reset = { SUBJECT($consumer) } saltó: posición { $from } → { $to }. El log del líder no tiene su posición, así que decidió auto.offset.reset.
# en: e7918ef9
event-group-loaded = El broker { $broker } pasó a ser el coordinador del grupo { $group }. Leyó de su log los offsets y { n-members }.
# en: ec008113
event-group-rebalances = El grupo { $group } debe rebalancearse: { rebalance-cause }.
# en: 55f68465
event-group-state-changed = El grupo { $group } pasó a { $state }, en la época { $epoch }.
# en: 111d35b8
event-assignment-changed = { $change ->
    [lost] { SUBJECT($consumer) } perdió { $revoked }: ya no es miembro.
    [revoked] { SUBJECT($consumer) } cedió { $revoked }.
    [gained] { SUBJECT($consumer) } recibió { $gained }.
   *[both] { SUBJECT($consumer) } cedió { $revoked } y recibió { $gained }.
}
# en: 853e0a53
event-member-starts = { $offset ->
    [-1] { SUBJECT($consumer) } no halló un offset confirmado de { $partition }, así que auto.offset.reset decide dónde empieza.
   *[other] { SUBJECT($consumer) } empezó { $partition } en el offset confirmado de su grupo, { $offset }.
}
# en: 76ad7d12
event-offset-committed = El grupo { $group } confirmó el offset { $offset } de { $partition }. Quien reciba luego la partición empezará ahí.
# en: 34ffa1be
event-commit-failed = Un commit de { NODE($consumer) } falló con { $exception }. { error-explained }
# en: 707695be
event-poll-interval-exceeded = { SUBJECT($consumer) } salió del grupo { $group }: su aplicación llevaba max.poll.interval.ms sin llamar a poll().
# en: 0d7fe8af
event-poll-failed = poll() de { NODE($consumer) } lanzó { $exception }.
# en: 6e955f4e
event-txn-call-ended = { $exception ->
    [none] { event-txn-call-returned }
   *[other] { $error ->
        [none] { event-txn-call-threw }
       *[other] { SUBJECT($producer) }: { $method }() lanzó { $exception }. { error-explained }
    }
}
# en: 56b220d2
event-txn-call-returned = { SUBJECT($producer) }: { $method }() terminó.{ $method ->
    [initTransactions] { " " }Tiene su época, y los productores anteriores con su transactional.id quedan excluidos.
    [beginTransaction] { " " }Ningún broker lo sabe aún.
    [sendOffsetsToTransaction] { " " }Los offsets solo cuentan para el grupo si la transacción se confirma.
    [commitTransaction] { " " }El commit es definitivo. Los lectores lo ven a medida que cada partición recibe su marcador.
    [abortTransaction] { " " }Lo que escribió queda en los logs, y read_committed lo omite.
   *[other] { "" }
}
# en: f095d02c
event-txn-call-threw = { SUBJECT($producer) }: { $method }() lanzó { $exception }.{ $exception ->
    [TimeoutException] { " " }Pasó max.block.ms. La petición continúa y aún puede funcionar.
    [IllegalStateException] { " " }La llamada no se permite en el estado actual del productor.
   *[other] { "" }
}
# en: 90a465f8
event-txn-state-changed = El broker { $broker }, el coordinador, anotó { $id } como { $state } en la época de productor { $epoch }. { $expired ->
    [true] Llevaba abierta más de transaction.timeout.ms.
   *[false] { $fenced ->
        [true] Otro productor reclamó el transactional.id.
       *[false] { event-txn-state-meaning }
    }
}
# en: 2548d991
event-txn-state-meaning = { $state ->
    [Empty] Solo esta época puede escribir.
    [Ongoing] Ya sabe qué particiones necesitarán un marcador.
    [PrepareCommit] El commit es definitivo; siguen los marcadores.
    [PrepareAbort] El aborto es definitivo; siguen los marcadores.
   *[other] Todas las particiones tienen su marcador.
}
# en: 0841f348
event-txn-marker-written = { $committed ->
    [true] El offset { $offset } es un marcador de commit.
   *[false] El offset { $offset } es un marcador de aborto.
} Termina la transacción en { $partition } cuando el high watermark lo pase.
# en: a3af6098
event-txn-markers-resumed = El broker { $broker }, el nuevo coordinador, encontró { $id } como { $state } en su log y envía los marcadores.
# en: 7944d45b
event-txn-not-verified = El broker { $broker } no pudo verificar que { $partition } está en la transacción de { $id }. { error-explained }
# en: 776ecc7c
event-quorum-role-changed = { $role ->
    [prospective] { SUBJECT($controller) } no supo de ningún líder y pidió prevotos. Su época sigue en { $epoch }.
    [candidate] { SUBJECT($controller) } se presentó en la época { $epoch } y votó por sí mismo.
    [leader] { SUBJECT($controller) } ganó la época { $epoch }. No estará activo hasta que una mayoría tenga su primer registro.
    [resigned] { SUBJECT($controller) } renunció al liderazgo de la época { $epoch }.
    [unattached] { SUBJECT($controller) } pasó a la época { $epoch }, en la que no conoce líder.
    [observer] { SUBJECT($controller) } pasó a seguir al líder de la época { $epoch }, sin voto.
   *[follower] { SUBJECT($controller) } pasó a seguir al líder de la época { $epoch }.
}
# en: e4485c10
event-vote-answered = { $verdict ->
    [granted] { SUBJECT($voter) } concedió { event-vote } que pidió { NODE($candidate) }.
    [has-leader] { SUBJECT($voter) } negó { event-vote } que pidió { NODE($candidate) }: aún tiene líder.
    [already-voted] { SUBJECT($voter) } negó { event-vote } que pidió { NODE($candidate) }: ya votó en esta época.
    [log-behind] { SUBJECT($voter) } negó { event-vote } que pidió { NODE($candidate) }: su propio log está más actualizado.
   *[other] { SUBJECT($voter) } negó { event-vote } que pidió { NODE($candidate) }.
}
# en: 1b465e49
event-vote = { $pre_vote ->
    [true] el prevoto
   *[false] el voto para la época { $epoch }
}
# en: 361f7088
event-controller-activated = { SUBJECT($controller) } pasó a ser el controlador activo en la época { $epoch }. Cada broker no excluido recibió una sesión nueva.
# en: 4a75f189
event-metadata-appended = { $as_leader ->
    [true] { SUBJECT($controller) } escribió { $count ->
        [1] el
       *[other] los
    } { OFFSETS($from, $count) } del log de metadatos.
   *[false] { SUBJECT($controller) } copió { $count ->
        [1] el
       *[other] los
    } { OFFSETS($from, $count) } del log de metadatos.
}
# en: ad524004
event-metadata-committed = { SUBJECT($controller) } confirmó el log de metadatos por debajo del offset { $to }.
# en: e774e1a6
event-metadata-truncated = { SUBJECT($node) } truncó su log de metadatos: { $from } → { $to }. El líder no tiene esos registros.
# en: eb8e143c
event-voters-changed = { $added ->
    [true] { SUBJECT($controller) } escribió un conjunto de votantes con { NODE($voter) }.
   *[false] { SUBJECT($controller) } escribió un conjunto de votantes sin { NODE($voter) }.
} Cuenta enseguida, antes de confirmarse.
# en: 8dc5f28e
event-controller-found = El broker { $broker } supo que { NODE($controller) } lidera el quórum.
# en: 1676dfcf
event-not-controller = { SUBJECT($asker) } recibió NOT_CONTROLLER desde { NODE($controller) }. Volverá a preguntar.
# en: ad2b97c3
event-raft-halted = { why-process-halted }
# en: b0241bbc
event-device = { $name ->
    [network] la red
    [disk] el disco
   *[both] la red y el disco
}
