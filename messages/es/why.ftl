# en: 74cedd09
why-record-committed = { CAPITALIZE($record) } está bajo el high watermark, { $high_watermark }: está confirmado, y los consumidores pueden leerlo.
# en: 2db702a0
why-record-not-committed = { CAPITALIZE($record) } no está bajo el high watermark, { $high_watermark }: no está confirmado, y los consumidores no pueden leerlo.
# en: 9f9b99f6
why-record-not-there = El log del líder no tiene { $record }: acaba en { $log_end_offset }.
# en: d558ee32
why-record-deleted = El log de { $partition } empieza en { $log_start_offset }: el offset { $offset } se borró, por retención o a petición.
# en: c25fe6a8
why-record-not-stable = { $consumer } usa isolation.level=read_committed, así que para en el último offset estable, { $last_stable_offset }. La transacción que empieza ahí está abierta, o su marcador aún no está confirmado. { CAPITALIZE($record) } espera detrás.
# en: 35e81986
why-record-undecided = Ningún broker hace de líder de { $partition }, así que no se sabe si { $record } está confirmado, y nadie puede leerlo.
# en: 2d213b40
why-record-not-readable = { $consumer } no puede leer { $record }: no está bajo el high watermark, { $high_watermark }.
# en: fe1501b0
why-record-readable = { CAPITALIZE($record) } está bajo el high watermark, { $high_watermark }: se puede leer. { $position ->
    [none] { $consumer } aún no tiene posición.
   *[other] { $consumer } está en { $position }.
}
# en: f26a753c
why-record-committed-at-leader = { CAPITALIZE($record) } está por debajo del high watermark del líder,
    { $high_watermark }, así que está confirmado.
# en: 89be71c3
why-reads-from-follower = { $consumer } lee { $partition } del broker { $broker }, un seguidor, que solo sirve registros
    por debajo de su propio high watermark, { $high_watermark }.
# en: 6dae184d
why-consumer-has-read = { $consumer } leyó el offset { $offset }. Su posición es { $position }.
# en: b555d522
why-consumer-passed-over = { $consumer } no leyó el offset { $offset } ni lo leerá: su posición es { $position }, más allá.
# en: 285b360d
why-not-assigned = { $consumer } no lee { $partition }: no la tiene asignada.
# en: 02a61d50
why-position-came = { $start ->
    [chosen] { " " }Su aplicación había elegido dónde empezar.
    [saved] { " " }No había guardado una posición posterior desde la que seguir.
    [committed] { " " }Empezó en el offset confirmado de su grupo, { $committed }.
    [nothing-committed] { " " }Su grupo no tenía offset confirmado, así que auto.offset.reset eligió dónde empezar.
    [out-of-range] { " " }Su posición no estaba en el log del líder, así que auto.offset.reset eligió otra.
    [beyond-truncation] { " " }El log se había recortado por debajo de su posición sin que lo notara, y allí se escribieron otros registros.
    [earlier-topic] { " " }Había conservado su posición del topic borrado con ese nombre.
   *[other] { "" }
}
# en: ed068a6c
why-received-again = { $consumer } recibió de nuevo { n-records } de { $partition }, desde el offset { $first }.{ why-position-came }
# en: 28e7241c
why-received-after-another = { $consumer } recibió de nuevo { n-records } de { $partition }, desde el offset { $first }, después de { $earlier }, del mismo grupo.{ why-position-came }
# en: 18df8907
why-skipped = { $count ->
    [1] { $consumer } se saltó el offset { $first } de { $partition }.
   *[other] { $consumer } se saltó { $count } offsets de { $partition }, desde el { $first }.
}{ why-position-came }
# en: 831f48df
why-not-told-yet = { $producer } lo envió hace { DURATION($sent_ago) } y aún no tiene respuesta.
# en: 3258d563
why-acks-waits = { $acks ->
    [0] Con acks=0 ningún broker responde; cuenta como enviado cuando sale.
    [1] acks=1 espera a que el líder lo escriba.
   *[all] acks=all espera a que lo tengan todas las réplicas sincronizadas.
}
# en: 1d7d44dd
why-told-failed = { why-send-failed } { $ever_sent ->
    [true] Puede que el registro se haya guardado de todos modos, salvo que todos los intentos se rechazaran antes de añadirlo.
   *[false] El registro nunca salió del cliente.
}
why-send-failed = El envío de { $producer } falló tras { DURATION($after) } con { error-explained }
# en: b4e438e8
why-gave-up = { $producer } se rindió al llegar al límite que fija { $setting }.
# en: cbd5a09f
why-refused-before = Antes, el broker { $broker } le había respondido con { error-explained }
# en: f8b51d46
why-failed-in-all = Hasta ahora han fallado { $records } registros de { $producer }. Este fue el último fallo:
# en: 1b1c010c
why-acknowledged = { $acks ->
    [0] { $producer } lo da por enviado. Con acks=0 ningún broker responde, así que no conoce offset ni error.
    [1] { why-acknowledged-after }, porque el líder lo escribió (acks=1).
   *[all] { why-acknowledged-after }, porque todas las réplicas sincronizadas lo tenían (acks=all).
}
# en: 873e3f20
why-acknowledged-after = { $base_offset ->
    [none] { $producer } supo que está guardado, { DURATION($after) } después del envío
   *[other] { $partition ->
        [none] { $producer } recibió el ack con el offset { $base_offset } de su partición, { DURATION($after) } después del envío
       *[other] { $producer } recibió el ack con el offset { $base_offset } de { $partition }, { DURATION($after) } después del envío
    }
}
# en: 81b6937e
why-promised = { $acks ->
    [0] acks=0 no promete nada: el productor nunca sabe si un broker lo tiene.
    [1] acks=1 promete que el líder lo escribió, y nada más. acks=all habría esperado a todas las réplicas sincronizadas.
   *[all] acks=all promete que todas las réplicas sincronizadas lo tenían, y que eran al menos min.insync.replicas. No promete que estuviera en sus discos.
}
# en: f70df734
why-stored-by = El broker { $broker } lo escribió como líder de { $partition } en la época { $epoch }, en el offset { $offset }, hace { DURATION($ago) }.
# en: 8cad9e29
why-stored-again = { $again ->
    [1] Se reenvió y se escribió una vez más.
   *[other] Se reenvió y se escribió { $again } veces más.
}
# en: 8216cf1c
why-lost-by-truncation = El broker { $broker } lo truncó de su log hace { DURATION($ago) }, para seguir a su líder.
# en: 9060b9d4
why-lost-by-power-loss = El broker { $broker } se quedó sin luz hace { DURATION($ago) }, antes de volcar el registro a disco.
# en: f3898dca
why-lost-by-disk-loss = El broker { $broker } perdió su disco, y con él este registro, hace { DURATION($ago) }.
# en: fb2cbf28
why-lost = { why-lost-when } { $cause }
why-lost-when = El registro se perdió hace { DURATION($ago) }{ $committed ->
    [true] , aunque estaba confirmado.
   *[false] { "." }
}
why-records-lost = { $record ->
    [none] { $records ->
        [1] Se perdió un registro
       *[other] Se perdieron { $records } registros
    }
   *[other] Se perdió { $record }
}{ problem-because }
why-newest-lost = Estos pasos siguen al último de los registros perdidos.
# en: 6cfcfdc0
why-kept-with = Usar { JOIN($settings, separator: " con ") } lo habría evitado: { $reason }
# en: cd9ad034
why-lies-on = { COUNT($brokers) ->
    [1] Está en el log del broker { $brokers }.
   *[other] Está en los logs de los brokers { $brokers }.
}
# en: f956c4b0
why-flushed-nowhere = Ningún broker lo volcó a disco: Kafka deja eso al sistema operativo.
# en: 9b10793e
why-flushed-everywhere = Todas las copias están volcadas a disco.
# en: c4af50ef
why-flushed-on = Está volcado a disco en { $flushed }.
# en: 61f2e6f8
why-lies-nowhere = El log de ninguna réplica tiene el offset { $offset } de { $partition }.
# en: eaa727c1
why-never-stored = Ningún líder lo escribió. Solo { $producer } puede tener aún una copia.
# en: 5c455901
why-not-stored-yet = Ningún líder lo ha escrito hasta ahora. Una petición que lo lleva sigue en camino, así que aún puede escribirse.
# en: cc2e5fd3
why-sender-gone = El proceso de { $producer } que lo envió terminó, así que no queda nadie para recibir la respuesta.
# en: 704882c0
why-high-watermark-is-smallest = El high watermark es la menor posición, según la conoce el líder, entre los que cuenta ({ $brokers }): { $positions }.
# en: f71f0dd7
why-high-watermark-does-not-go-back = El high watermark sigue en { $high_watermark }: no retrocede. Avanza cuando la menor posición, según la conoce el líder, lo supera ({ $brokers }): { $positions }.
# en: be988bb0
why-high-watermark-frozen = El high watermark sigue en { $high_watermark }: el ISR ({ $isr }) tiene { n-members }, y min.insync.replicas pide { $min_insync_replicas }.
# en: 598ec262
why-high-watermark-at-log-end = El high watermark, { $high_watermark }, es donde acaba el log del líder: todo en él está confirmado. El próximo registro mueve ambos, primero el final del log.
# en: d086d690
why-high-watermark-may-move = Ya nada lo frena. Pasará a { $to } con el próximo fetch, registro o cambio de ISR que llegue al líder.
# en: f3608bd8
why-held-back-by = El broker { $broker } pidió por última vez el offset { $log_end_offset }, hace { DURATION($ago) }.
# en: d6b8eb5b
why-held-back-without-fetch = El broker { $broker } aún no ha hecho fetch a este líder en esta época.
# en: 5e39c57c
why-counted-as-joining = El broker { $broker } va a entrar al ISR, y cuenta desde ahora.
# en: 542dabcc
why-counted-as-leaving = El broker { $broker } va a salir del ISR, y cuenta hasta que el controlador acepte.
# en: d32f3d74
why-counted-as-caught-up = El broker { $broker } no está en el ISR, pero se puso al día hace poco. El líder lo cuenta para que pueda entrar.
# en: 9fad58de
why-has-more-than-leader-knows = { $leader_knows ->
    [-1] Su propio log ya acaba en { $log_end_offset }. El líder no conoce su posición, y la sabrá por su próximo fetch.
   *[other] Su propio log ya acaba en { $log_end_offset }. El líder sabe de { $leader_knows }, y sabrá el resto por su próximo fetch.
}
# en: 918ab913
why-follower-high-watermark = El high watermark del broker { $broker } es { $high_watermark }; su líder, el broker { $leader }, está en { $leaders }. Un seguidor solo se entera con la respuesta a un fetch.
# en: fb08fce3
why-follower-has-high-watermark = El broker { $broker } conoce el high watermark de su líder, { $high_watermark }. Sabrá el siguiente con la respuesta a su fetch.
# en: 6c6b708a
why-told-with-divergence = El broker { $leader } ya envió { $high_watermark }, en la respuesta que hizo truncar su log al broker { $broker }, y un seguidor ignora el resto de esa respuesta. En una sesión de fetch, el líder solo lo reenvía con el próximo registro, o cuando se mueve su high watermark o su offset inicial.
# en: 35acac76
why-request-not-arrived = El { $api } desde { NODE($from) } hacia { NODE($to) } se envió hace { DURATION($ago) } y no ha llegado.
# en: 9678d9e4
why-response-not-arrived = La respuesta a { $api }, desde { NODE($from) } hacia { NODE($to) }, se envió hace { DURATION($ago) } y no ha llegado.
# en: 1a36b1f3
why-on-its-way = El { $api } desde { NODE($from) } hacia { NODE($to) } va en camino y llega en { DURATION($arrives_in) }.
# en: 413c22f6
why-answer-on-its-way = La respuesta a { $api }, desde { NODE($from) } hacia { NODE($to) }, va en camino y llega en { DURATION($arrives_in) }.
# en: bd36a757
why-asked = { CAPITAL_NODE($from) } envió un { $api } para { NODE($to) } hace { DURATION($ago) }. Aún no hay respuesta.
# en: 16b83fad
why-received = { CAPITAL_NODE($to) } leyó hace { DURATION($ago) } la petición { $api } que envió { NODE($from) }, y aún
    no ha respondido.
# en: a91ff875
why-waits-in-socket = El { $api } llegó y espera en el socket: { NODE($node) } no lo ha leído.
# en: 2d82f124
why-behind = El { $api } va en cola detrás de { $before ->
    [1] { $before } mensaje
   *[other] { $before } mensajes
} en la misma conexión. Llegan en orden.
# en: 8cfd828b
why-answers-one-at-a-time = { CAPITAL_NODE($node) } lee la siguiente petición de una conexión cuando ha respondido a la anterior: primero { $answers_first }, luego { $api }.
# en: 577fc1a2
why-answers-in-order = { CAPITAL_NODE($node) } lee { $api } cuando haya respondido a la petición anterior de esta conexión.
# en: f601ed71
why-link-slow-by = La conexión desde { NODE($from) } hacia { NODE($to) } es lenta: cada mensaje tarda { DURATION($by) } más.
# en: c6c4d043
why-link-slow = La conexión desde { NODE($from) } hacia { NODE($to) } es lenta.
# en: 4b9a8b82
why-link-cut = La conexión desde { NODE($from) } hacia { NODE($to) } está cortada: lo enviado espera hasta que se repare, o hasta que un lado se rinda.
why-stays-stuck = Los mensajes de esa conexión quedan atascados hasta que se repare o un extremo desista.
# en: 1a9375b9
why-link-held = La conexión desde { NODE($from) } hacia { NODE($to) } está retenida: no llega nada hasta que se suelte.
why-stays-held = Los mensajes retenidos no se entregan hasta que se sueltan.
# en: 13db1542
why-connection-closed = La conexión desde { NODE($from) } hacia { NODE($to) } se cerró, así que no habrá respuesta. { CAPITAL_NODE($from) } se entera en { DURATION($arrives_in) }.
# en: 78d07b4d
why-gives-up = { CAPITAL_NODE($node) } se rendirá en { DURATION($ends_in) } ({ $setting }) y cerrará la conexión.
# en: d8671f20
why-tries-again = { $setting ->
    [none] { CAPITAL_NODE($node) } reintentará en { DURATION($ends_in) }.
   *[other] { CAPITAL_NODE($node) } reintentará en { DURATION($ends_in) } ({ $setting }).
}
# en: c6b7f74c
why-backs-off = { CAPITAL_NODE($node) } reintentará en { DURATION($ends_in) } ({ $setting }, que se duplica tras cada fallo hasta { $max }).
# en: b0570f0d
why-fetch-parked = El fetch del broker { $broker } para { $partition } en { $fetch_offset } está en espera en el broker { $leader }, que no tenía registros nuevos. Lo despierta un registro nuevo, o se responde en { DURATION($ends_in) }.
# en: 98bdd290
why-fetch-without-it = El fetch actual del broker { $broker } al broker { $leader } no incluye { $partition }. El siguiente la incluirá.
# en: dd806814
why-fetching-stopped = El broker { $broker } dejó de copiar { $partition } tras un error. Volverá a empezar con otra época de líder.
# en: 344db746
why-replica-held-back = El broker { $broker } está frenado en { $partition } por hold-replica. Volverá a hacer fetch cuando sueltes la réplica.
# en: 401d2316
why-fetch-waits = Aún no hay registro en el { $fetch_offset } de { $partition }. El primero se enviará enseguida; si no llega, la respuesta sale vacía en { DURATION($ends_in) }.
# en: e0483936
why-fetch-waits-for-bytes = Hay registros, pero no llegan a lo que pide { NODE($node) }: { $min_bytes ->
    [1] { $min_bytes } byte
   *[other] { $min_bytes } bytes
} ({ $setting }). La respuesta sale en cuanto haya suficiente o, si no, en { DURATION($ends_in) }.
# en: 0d8157ce
why-in-isr = { $caught_up_ago ->
    [none] El broker { $broker } está en el ISR de { $partition }. Su posición es { $log_end_offset }.
   *[other] El broker { $broker } está en el ISR de { $partition }: el líder lo vio ponerse al día por última vez hace { DURATION($caught_up_ago) }. Su posición es { $log_end_offset }; no importa cuántos registros le falten.
}
# en: 710d6352
why-not-in-isr = El broker { $broker } no está en el ISR de { $partition }.
why-cannot-join = El broker { $broker } no puede entrar en el ISR mientras { $partition } no tenga un líder activo.
why-leader-unaware = El líder no añadirá el broker { $broker } al ISR hasta que sus propios metadatos lo muestren como réplica activa.
# en: 8217273c
why-leader-is-in-isr = El broker { $broker } lidera { $partition }. El líder siempre está en el ISR.
# en: bb1ab72e
why-not-a-replica = El broker { $broker } no tiene réplica de { $partition }: está asignada a { $assigned }.
# en: 0c25a637
why-joining = El broker { $broker } va a entrar al ISR de { $partition }. Ya cuenta para el high watermark, pero no es miembro hasta que el controlador lo acepte.
# en: afa0f92e
why-leaving = { $caught_up_ago ->
    [none] El broker { $broker } va a salir del ISR de { $partition }: no se ha puesto al día en esta época.
   *[other] El broker { $broker } va a salir del ISR de { $partition }: se puso al día por última vez hace { DURATION($caught_up_ago) }.
} { $log_end_offset ->
    [-1] El líder no conoce su posición.
   *[other] Su posición es { $log_end_offset }.
} Es miembro hasta que el controlador acepte el cambio.
# en: e43aac28
why-needs-high-watermark = Primero debe alcanzar el high watermark, { $high_watermark }. Está en { $log_end_offset }.
# en: 84668669
why-needs-epoch-start = Primero debe alcanzar el { $epoch_start_offset }, donde empezó la época del líder. Está en { $log_end_offset }.
# en: 6a4bcb12
why-never-fetched-in-epoch = El broker { $broker } aún no ha hecho fetch en la época { $epoch }, así que el líder no conoce su offset final.
# en: d72e5273
why-fetched-as-former = El último fetch que el líder recibió del broker { $broker } no cuenta: no viene del proceso que el líder conoce como registrado. Eso ocurre en torno a un reinicio.
# en: 2ada7c20
why-joins-with-next-fetch = Cumple las condiciones para entrar. El líder lo propondrá al controlador en su próximo fetch.
# en: 0611b4f5
why-isr-needs-controller = Nadie sale del ISR de { $partition } ni entra en él antes de que el líder, el broker { $leader }, se lo diga al controlador.
# en: c61ef6de
why-proposal-pending = { $refused ->
    [none] El broker { $leader }, el líder, pidió al controlador otro ISR para { $partition } y espera la respuesta.
   *[other] El controlador respondió con { $refused } al ISR que el broker { $leader } propuso para { $partition }. El broker { $leader } espera ahora metadatos nuevos.
} Hasta entonces cuenta con el conjunto mayor.
# en: 75ca3052
why-leader-has-other-isr = El broker { $leader } usa el ISR { $isr }; el controlador tiene { $on_record }.
# en: 1e207244
why-acts-in-epoch = El broker { $broker } está en la época { $epoch } de { $partition }, y el líder en la { $on_record }. No puede replicar hasta que ambos estén en la misma.
# en: 99e7851b
why-acts-without-role = El broker { $broker } aún no conoce su rol en { $partition }. El líder está en la época { $on_record }.
# en: 159880fe
why-may-lag = { $ends_in ->
    [0] Puede pasar { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms), y ese tiempo ya pasó.
   *[other] Puede pasar { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms): le quedan { DURATION($ends_in) }.
}
# en: 3836c49a
why-at-leaders-end = Tiene todo lo que tiene el líder, y sigue sincronizado mientras no se escriba nada. Tras una escritura puede pasar { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms).
# en: 49c833a8
why-will-leave-isr = { $lag_ends_in ->
    [0] El broker { $broker } lleva más de replica.lag.time.max.ms sin ponerse al día.
   *[other] Si no se pone al día, el broker { $broker } superará replica.lag.time.max.ms en { DURATION($lag_ends_in) }.
} La revisión del líder lo notará en { DURATION($checked_in) }. { $under_min_isr ->
    [true] Cuando el controlador acepte saldrá del ISR. Sin los seguidores retrasados, este tendrá menos miembros de los que pide min.insync.replicas, así que el high watermark no podrá avanzar.
   *[false] { $to ->
        [none] Cuando el controlador acepte saldrá del ISR.
       *[other] Cuando el controlador acepte saldrá del ISR, y el high watermark pasará a { $to }.
    }
}
# en: ff828e39
why-leads = El broker { $broker } lidera { $partition } en la época { $epoch }. { $preferred ->
    [true] Es el primero de la asignación, y por eso el líder preferido.
   *[false] No es el líder preferido, que es el primero de la asignación.
}
# en: bf4568ca
why-elected = El broker { $broker } fue elegido hace { DURATION($ago) }, en la época { $epoch }{ $before ->
    [none] { "." }
   *[other] , en lugar del broker { $before }.
} { $ground }
# en: e98370d8
why-ground-led-already = Ya era el líder, y siguió siéndolo.
# en: 90d9eaed
why-ground-preferred = El controlador lo eligió porque estaba activo y entonces era el primero de la asignación, es decir, el líder preferido.
# en: 83393210
why-ground-first-in-isr = El controlador lo eligió porque era la primera réplica sincronizada y activa de la asignación. La longitud del log no influye.
# en: bcd15e83
why-ground-first-in-elr = El ISR estaba vacío, así que el controlador eligió al primer miembro activo del ELR en la asignación.
# en: 8da33325
why-ground-last-known-leader = ISR y ELR estaban vacíos, y era el último líder conocido. Pueden faltarle registros confirmados.
# en: 8ad8a1b6
why-ground-unclean = Fue una elección no limpia: no estaba en el ISR ni en el ELR, y pueden faltarle registros confirmados.
# en: 7c66a0dd
why-ground-without-consent = No estaba en el ISR ni en el ELR, y nadie lo permitió: Kafka no lo habría elegido.
# en: 0f147172
why-does-not-act-yet = El controlador eligió al broker { $broker } líder de { $partition } en la época { $epoch }, pero el broker no actúa como tal.
# en: c6466887
why-still-acts = El broker { $broker } aún cree que lidera { $partition }, en la época { $epoch }. Seguirá así hasta nuevo aviso.
# en: a1c2282f
why-no-leader = Nadie lidera { $partition }. { why-candidates }
why-candidates = ISR: { $isr }. ELR: { $elr }. Solo de ellos se sabe que tienen todos los registros confirmados.
# en: 1abb23a0
why-no-candidates = Nadie lidera { $partition }. { why-last-resort }
why-last-resort = El ISR y el ELR están vacíos, { $last_known ->
    [none] y no hay un último líder conocido al que recurrir.
   *[other] pero el controlador puede recurrir al broker { $last_known }, el último líder conocido.
}
# en: b90177bf
why-not-elected-not-registered = El broker { $broker } no puede liderar: no está registrado en el controlador.
# en: 139aedb1
why-not-elected-fenced = El broker { $broker } no puede liderar mientras esté excluido.
# en: de03c0b0
why-not-elected-shutting-down = El broker { $broker } no puede liderar: se está apagando y cede sus liderazgos.
# en: c18220c2
why-not-elected-leaving = El broker { $broker } no puede liderar: está siendo excluido o se está deteniendo.
# en: d845d3d4
why-not-elected-unclean-shutdown = El broker { $broker } no puede liderar: no se apagó limpiamente, así que en su disco pueden faltar registros que dio por recibidos.
# en: 6ca4cd2a
why-not-elected-directory-lost = El broker { $broker } no puede liderar: para el controlador, su réplica está en un disco que falló o fue sustituido, hasta que el broker informe de uno que funcione.
# en: d0da348f
why-not-elected-not-in-isr = El broker { $broker } no puede liderar: no está en el ISR, así que pueden faltarle registros confirmados. Solo lo escogería una elección no limpia.
# en: b442524e
why-no-candidate = Además, el broker { $broker } no está ni en el ISR ni en el ELR de { $partition }. Aunque vuelva, solo lo escogería una elección no limpia.
# en: 5ba118f5
why-not-elected-in-elr = El broker { $broker } está en el ELR: tiene todos los registros confirmados, pero solo se le elige si nadie del ISR puede liderar.
# en: 1417d6b2
why-not-elected-last-known = El broker { $broker } fue el último líder, y solo se le elige si ISR y ELR están vacíos.
# en: 2fdba2d6
why-not-elected-eligible = El broker { $broker } también podría liderar. Pero un líder se queda hasta la próxima elección, que sigue el orden de la asignación.
why-all-eligible = Los brokers { AND($brokers) } también podrían liderar. Pero un líder se queda hasta la próxima elección, que sigue el orden de la asignación.
# en: 90d11d6c
why-awaits-election = El broker { $broker } ya puede liderar, pero el controlador no ha hecho ninguna elección desde entonces. { $ends_in ->
    [none] Hará una cuando alguien la pida o se readmita a un broker.
   *[other] Hará una al revisar los líderes preferidos en { DURATION($ends_in) }, cuando alguien la pida o cuando se readmita a un broker.
}
# en: ad5c06ad
why-unclean-election-allowed = { $ends_in ->
    [none] unclean.leader.election.enable=true: se puede elegir una réplica a la que quizá le falten registros.
   *[other] unclean.leader.election.enable=true: en { DURATION($ends_in) } el controlador elegirá una réplica a la que quizá le falten registros, si hay alguna activa.
}
# en: e62b52b7
why-unclean-election-disabled = unclean.leader.election.enable=false: no se elige una réplica a la que puedan faltarle registros confirmados, salvo que lo pida un operador.
# en: 4da05076
why-leads-until = El broker { $broker } sigue de líder mientras el controlador sepa de él, salvo que lo sustituya una elección o una reasignación. Su sesión acaba en { DURATION($session_ends_in) }, y cada latido la renueva.
# en: 44b732da
why-preferred-check = { $ends_in ->
    [none] El liderazgo no vuelve por sí solo al broker { $broker }: auto.leader.rebalance.enable=false. Una elección preferida manual lo movería.
   *[other] El broker { $broker } es el líder preferido: la próxima revisión, en { DURATION($ends_in) }, le devolverá el liderazgo si entonces puede liderar.
}
# en: 64681b2e
why-process-starting = { CAPITAL_NODE($node) } está arrancando y aún no sirve nada.
# en: 0276ea2b
why-process-running = { CAPITAL_NODE($node) } está en marcha.
# en: 5b4668d9
why-process-fenced = { CAPITAL_NODE($node) } está en marcha, pero el controlador lo excluyó.
# en: 71237a5d
why-process-stopping = { CAPITAL_NODE($node) } está en apagado controlado.
# en: e0dbf04c
why-process-paused = { CAPITAL_NODE($node) } está en pausa, hasta que alguien lo reanude.
# en: 0c2f531c
why-process-down = { CAPITAL_NODE($node) } está caído, hasta que alguien lo inicie.
# en: 2f1f2fbf
why-process-halted = { CAPITAL_NODE($node) } se paró en seco: { halt-cause }.
# en: 6532c73e
why-process-halted-with = { CAPITAL_NODE($node) } corre en un mismo proceso con { NODE($halted) }, que se paró en seco: { halt-cause }.
# en: 2e605146
why-cannot-start = El broker { $broker } está caído, y vuelve a terminar en cada arranque: replica.fetch.wait.max.ms no puede superar { $setting }.
# en: d0fc6f16
why-broker-not-registered = El broker { $broker } no está registrado en el controlador.
# en: f18d2bfc
why-registers-once = Un proceso se registra una sola vez, y el del broker { $broker } ya lo hizo. El controlador rechaza sus latidos hasta que se reinicie.
# en: 3b3d60e7
why-fenced = El controlador excluyó al broker { $broker }.
# en: 639448ea
why-fenced-after-silence = El controlador excluyó al broker { $broker } hace { DURATION($ago) }: llevaba más de una sesión sin saber de él (broker.session.timeout.ms).
# en: 1ab2a47d
why-fenced-on-shutdown = El controlador excluyó al broker { $broker } hace { DURATION($ago) }, porque el broker había pedido apagarse.
# en: 2ff5f538
why-fenced-since-registration = El broker { $broker } está excluido desde que se registró, hace { DURATION($ago) }: todo proceso nuevo empieza excluido.
# en: 8915fb91
why-broker-is-unfenced = El broker { $broker } no está excluido: el controlador supo de él hace { DURATION($last_contact_ago) }. Su sesión acaba en { DURATION($session_ends_in) } si no llega un latido.
# en: 466bac51
why-broker-is-shutting-down = El broker { $broker } se está apagando, y cede sus liderazgos y sus puestos en los ISR.
# en: 3faa4776
why-shutdown-waits-as-leader = El broker { $broker } aún lidera una partición, así que no puede terminar todavía.
# en: 319219ef
why-shutdown-waits = { COUNT($brokers) ->
    [0] El broker { $broker } aún no puede terminar: el controlador no lo ha permitido.
    [1] El broker { $broker } aún no puede terminar: { broker-list } no sabe de su apagado.
   *[other] El broker { $broker } aún no puede terminar: { broker-list } no saben de su apagado.
}
# en: bf56d42b
why-session-ends = Si no llega un latido del broker { $broker }, su sesión acaba en { DURATION($ends_in) }. El controlador revisa cada { DURATION($every) }; entonces lo excluye y lo saca de sus ISR.
# en: 89ec619c
why-next-heartbeat = El broker { $broker } enviará su próximo latido en { DURATION($ends_in) }.
# en: 11c6a059
why-next-registration = Este proceso del broker { $broker } no está registrado, así que no envía latidos. Envía
    BrokerRegistration dentro de { DURATION($ends_in) }.
# en: 6005bca2
why-old-session = El proceso anterior del broker { $broker } sigue registrado, y su sesión dura { DURATION($ends_in) }
    más (broker.session.timeout.ms). Hasta entonces el controlador responde al nuevo con DUPLICATE_BROKER_REGISTRATION.
# en: a4c92253
why-needs-own-registration = Será readmitido cuando lea su propia alta, en el { $registration_offset } del log de metadatos. Está en { $metadata_offset }.
# en: fe32cd1c
why-metadata-behind = { $records ->
    [0] El broker { $broker } leyó los metadatos hasta { $newest }, y no los aplica hasta que el controlador confirme que se ha puesto al día.
   *[other] El broker { $broker } leyó los metadatos hasta { $metadata_offset } de { $newest }: va { n-records } por detrás.
}
# en: c3c0bffd
why-metadata-up-to-date = El broker { $broker } aplicó todos los metadatos, hasta { $metadata_offset }.
# en: 48120088
why-producer-has = { $waiting ->
    [none] { $producer } tiene { $in_flight } en vuelo, sin respuesta.
   *[other] { $in_flight ->
        [none] { $producer } tiene { $waiting } esperando.
       *[other] { $producer } tiene { $waiting } esperando y { $in_flight } en vuelo, sin respuesta.
    }
}
# en: 7b7e14f6
why-requests-behind = { $requests ->
    [one] Otra petición de { $producer } espera detrás de la más antigua.
   *[other] Otras { $requests } peticiones de { $producer } esperan detrás de la más antigua.
} El broker { $broker } responde a las peticiones de una conexión de una en una, en orden.
# en: 156dc84a
why-requests-open = { $requests ->
    [one] { $node } tiene { $requests } petición sin respuesta.
   *[other] { $node } tiene { $requests } peticiones sin respuesta.
}
# en: 88cc75cb
why-consumer-assigned = { $consumer } lee { n-partitions }.
# en: a777776e
why-send-waits-for-metadata = { $behind ->
    [none] Un registro espera en { $producer } los metadatos de { $topic }.
    [0] send() de { $producer } espera los metadatos de { $topic }.
    [one] send() de { $producer } espera los metadatos de { $topic }, con { $behind } llamada detrás.
   *[other] send() de { $producer } espera los metadatos de { $topic }, con { $behind } llamadas detrás.
} Fallará en { DURATION($ends_in) } ({ $setting }).
# en: 79763b0b
why-batch-queued = { $attempts ->
    [0] La cola del productor tiene { n-records } para { $partition }.
    [1] La cola del productor tiene { n-records } para { $partition }, de vuelta tras un fallo.
   *[other] La cola del productor tiene { n-records } para { $partition }, de vuelta tras { $attempts } fallos.
}
# en: fbf090eb
why-batches-queued = La cola del productor contiene { n-records } para { $partition }, en { $batches } lotes.
    { $attempts ->
    [0] El más antiguo sale primero.
    [1] El más antiguo sale primero, y volvió a la cola una vez tras un fallo.
   *[other] El más antiguo sale primero, y volvió a la cola { $attempts } veces tras un fallo.
}
# en: 199aa793
why-batch-behind-another = { $numbered ->
    [true] Su número de secuencia sigue al de un lote anterior de { $partition }, que debe completarse primero.
   *[false] Con una sola petición en vuelo, el lote anterior de { $partition } debe completarse primero.
}
# en: 03bc7072
why-lingers = Espera a que se sumen más registros al lote: { DURATION($ends_in) } más (linger.ms), o hasta que el lote se llene.
# en: feaf3ecd
why-records-in-flight-limit = Cinco o más registros de { $partition } siguen sin respuesta. Un productor idempotente de librdkafka no le envía más entretanto.
# en: eb3928e9
why-epoch-bump-pending = { $producer } tiene un hueco en sus números de secuencia. No envía nada hasta que terminen todas sus peticiones, y entonces sube su época.
# en: 40ceee4f
why-producer-has-failed = { $producer } se detuvo para siempre: un líder rechazó el lote que sigue al último que recibió el ack. La aplicación debe crear otro productor.
# en: c94a32de
why-no-producer-id = { $node } es idempotente y aún no tiene id de productor: sin él no envía registros.
# en: a2ec82b9
why-in-flight-limit = { $node } tiene { $limit ->
    [1] { $limit } petición
   *[other] { $limit } peticiones
} al broker { $broker } sin respuesta, que es su límite (max.in.flight.requests.per.connection).
# en: 0ff4bbcb
why-knows-no-leader = Los metadatos de { $node } no indican ningún líder de { $partition }.
# en: 53225266
why-metadata-first = { $node } pide metadatos antes de enviar nada más.
# en: 3add8dda
why-position-unsettled = { $resets ->
    [true] { $consumer } aún no tiene posición en { $partition }: pregunta al líder dónde empieza o acaba el log.
   *[false] { $consumer } pregunta al nuevo líder de { $partition } si su posición sigue en el log.
}
# en: fc44fe67
why-nothing-waits = { $node } no espera nada.
# en: c9d99bd1
why-read-failed = poll() de { $consumer } falló para { $partition }: su aplicación debe elegir otra posición.
# en: f6662522
why-asks-for-metadata = { $node } pide metadatos y reintenta. { $leader ->
    [none] En ese momento no había líder.
   *[other] Para el controlador, el líder era el broker { $leader }.
}
# en: f743005b
why-produce-waits = El líder responde cuando el high watermark de { $partition } llegue a { $required_offset }; está en { $high_watermark }. Se rendirá en { DURATION($ends_in) }.
# en: b18f4eeb
why-refused = { $partition ->
    [none] El broker { $broker } rechazó un { $api } que envió { NODE($from) }.
   *[other] El broker { $broker } rechazó un { $api } que envió { NODE($from) } para { $partition }.
} { error-explained }
# en: 1f51dc1e
why-proposal-refused = El controlador rechazó el ISR que el broker { $leader } propuso para { $partition }. { error-explained }
# en: 355dc596
why-none-refused = Hasta ahora no se rechazó ningún Produce, Fetch ni propuesta de ISR que enviara { NODE($node) }.
# en: 98e2cb81
why-state-then = { why-happened } Este era el estado entonces:
why-happened = Eso fue hace { DURATION($ago) }.
# en: d8cbe37b
why-not-enough-replicas = El ISR de { $partition } ({ $isr }) tenía { n-members }; min.insync.replicas pide { $min_insync_replicas }. No se escribió nada.
# en: 1c2437b0
why-does-not-lead = { $leader ->
    [none] El broker { $broker } no lideraba { $partition }, ni conocía a su líder.
   *[other] { $leads ->
        [true] El broker { $broker } lideraba { $partition } en la época { $epoch }, pero no aceptó la petición como de esa época.
       *[false] El broker { $broker } no lideraba { $partition }. Por lo que sabía, lo hacía el broker { $leader }, en la época { $epoch }.
    }
}
# en: 1e8d81d5
why-spoke-of-epoch = { CAPITAL_NODE($node) } envió la época { $epoch } de { $partition }; el broker { $broker } estaba en la época { $broker_epoch }.{ $caught_up ->
    [true] { " " }{ CAPITAL_NODE($node) } supo de esa época solo después de enviar la petición.
   *[false] { "" }
}
# en: f3b5b164
why-high-watermark-too-late = Se escribió en el offset { $offset }, y el high watermark de { $partition }, { $high_watermark }, no lo pasó a tiempo. Sigue escrito y aún puede confirmarse.
# en: c8257960
why-batch = El lote llevaba el número de secuencia { $sequence } en la época { $epoch } del productor { $producer_id }
# en: f2269231
why-batch-not-next = { why-batch }; el líder de { $partition } esperaba el { $expected }. No se escribió nada.
# en: 8a3dcd0e
why-batch-in-new-epoch = { why-batch }; el líder conocía la época { $known }, y una época nueva empieza en 0. No se escribió nada.
# en: 619b7b65
why-batch-outside-transaction = { why-batch }, fuera de la transacción que este productor tiene abierta en { $partition } desde el offset { $since }. No se escribió nada.
# en: 9a370350
why-batch-in-old-epoch = El productor { $producer_id } escribió en la época { $epoch }; el líder de { $partition } conocía una posterior, { $known }, o la exigía. No se escribió nada.
# en: bf689a07
why-marker-of-old-coordinator = El marcador vino de un coordinador anterior al que ya escribió en { $partition }, de la época { $known }. No se escribió nada.
# en: d777fb12
why-group-lag = El grupo { $group } confirmó el offset { $committed } de { $partition }, y el high watermark es { $high_watermark }. El lag es la diferencia, { $lag }.
# en: 738e374b
why-group-lag-of-deleted = El log de { $partition } empieza en { $log_start_offset }, así que el lag cuenta
    { n-records } que ya nadie puede leer. Un consumidor que reanuda va adonde diga auto.offset.reset.
# en: e998dbd5
why-group-ahead-of-high-watermark = El log del líder de { $partition } termina en { $log_end_offset }, así que llega a
    ese offset. El lag es negativo hasta que llegue también el high watermark.
# en: dbd67f98
why-group-beyond-log-end = El log del líder de { $partition } termina en { $log_end_offset }, antes de ese offset. El
    coordinador guarda cualquier offset que se confirme, y no lo reduce cuando un log se acorta.
# en: bdc59238
why-group-log-shrank = { $by_power_loss ->
    [true] El broker { $broker } sufrió un corte de luz hace { DURATION($ago) }, y perdió lo que no estaba volcado a
        disco:
   *[false] El broker { $broker } perdió su disco hace { DURATION($ago) }:
} su log de { $partition } retrocedió de { $from } a { $to }.
# en: 6cf69bd9
why-group-shorter-leader = El broker { $broker } fue elegido líder de { $partition } hace { DURATION($ago) }, desde
    fuera del ISR y del ELR. Su log terminaba en { $start }.
# en: 32dc5e2a
why-group-lag-without-leader = El grupo { $group } confirmó el offset { $committed } de { $partition }. Sin líder no se conoce su lag.
# en: 1374d5b6
why-group-lag-without-offset = El grupo { $group } no confirmó ningún offset de { $partition }, así que las herramientas no muestran lag.
# en: f603e898
why-group-only-markers = Entre ambos solo hay marcadores de transacción. Ninguna aplicación los ve: un commit del offset del último registro + 1 queda antes de ellos; uno de la posición, no.
# en: 0facd42d
why-group-pending-in-transaction = Una transacción hizo commit del offset { $offset }. Contará cuando su marcador esté en __consumer_offsets; hasta entonces, a un nuevo dueño se le pide esperar.
# en: 77985991
why-group-nobody-reads = { $members ->
    [0] El grupo no tiene miembros, así que nadie lee { $partition }.
   *[other] El grupo tiene { n-members }, y { $partition } no está asignada a nadie.
}
# en: fd3f7c9b
why-group-reads = { $position ->
    [none] Está asignada a { $consumer }.
   *[other] Está asignada a { $consumer }, cuya posición es { $position }.
}
# en: 52f3f1b6
why-group-not-given-up = El coordinador no tiene { $partition } asignada a ningún miembro. { $consumer } aún no la ha cedido.
# en: 09f5bc36
why-group-next-commit = { $due_in ->
    [none] { $consumer } solo hace commit cuando lo pide su aplicación (enable.auto.commit=false).
   *[other] { $consumer } hará commit de sus posiciones en { DURATION($due_in) } (auto.commit.interval.ms).
}
# en: a6cd8061
why-group-nothing-to-commit = { $consumer } no tiene ahora ninguna partición, así que no tiene posiciones para un commit.
# en: 0c8bdfbe
why-group-committing = { $consumer } necesita la respuesta de su coordinador para el commit.
# en: e2197f83
why-group-committed = El último commit de { $consumer } funcionó.
# en: 0d2c8ca6
why-group-commit-failed = El último commit de { $consumer } falló con { $exception }. { error-explained }
# en: bfae3637
why-group-is = { $state ->
    [none] Ningún coordinador conoce ahora el grupo { $group }.
   *[other] El grupo { $group } está en { $state } en la época { $epoch }, con { n-members }.
}
# en: 950fb736
why-group-last-change = Su último cambio fue hace { DURATION($ago) }: { rebalance-cause }.
# en: fb760874
why-group-initial-delay = Estaba vacío, así que el coordinador espera { DURATION($ends_in) } más a otros miembros (group.initial.rebalance.delay.ms).
# en: 7885ae00
why-group-waits-for = { COUNT($to_give_up) ->
    [0] El coordinador espera un { $api } de { $consumer }.
   *[other] El coordinador espera a que { $consumer } ceda { AND($to_give_up) }.
}
# en: 9d55a725
why-group-abandoned = El coordinador aún cuenta una membresía anterior de { $consumer }, por la que nadie envía latidos.
# en: e6dd5252
why-group-session-ends = La sesión de { $consumer } acaba en { DURATION($ends_in) }. Entonces sus particiones pasarán a los demás miembros.
# en: e4ef7162
why-group-next-heartbeat = { $consumer } enviará su próximo latido en { DURATION($due_in) }.
# en: 68997381
why-group-not-polling = { $leaves_in ->
    [none] La aplicación de { $consumer } no llama a poll().
   *[other] La aplicación de { $consumer } no llama a poll(). Saldrá del grupo en { DURATION($leaves_in) } (max.poll.interval.ms).
}
# en: fc075e3f
why-group-throws = poll() de { $consumer } lanza { $exception }.
# en: 4ba6a45e
why-group-fetches-offsets = { $consumer } pide a su coordinador los offsets confirmados.
# en: 3ef098fa
why-group-joining = { $consumer } se está uniendo a su grupo, y mientras no lee nada.
# en: 60a96bac
why-group-spare = { $consumer } no tiene partición: cada una va a un solo miembro, y no hay para todos.
# en: 0b3069e2
why-group-lives-in = El grupo { $group } se guarda en { $partition }. Su líder es el coordinador, y responde cuando todo lo que escribió está replicado.
# en: 175c0def
why-group-partition-missing = A __consumer_offsets le falta la partición del grupo. Los brokers esperan { n-partitions } (offsets.topic.num.partitions).
# en: c6a85b89
why-group-loading = El broker { $broker } acaba de ser elegido, y aún está cargando ese log.
# en: bcf2e283
why-group-seeks-coordinator = { $consumer } no conoce a su coordinador, y se lo pregunta a un broker.
# en: da450f46
why-txn-stable-offset-behind = Los consumidores read_committed paran en { $last_stable_offset }, aunque el high watermark es { $high_watermark }.
# en: 0ca2fbee
why-txn-all-decided = El último offset estable es el high watermark, { $high_watermark }: todas las transacciones anteriores están decididas.
# en: a20a377e
why-txn-at-coordinator = El broker { $coordinator } coordina { $transactional_id }, y lo tiene como { $state } en la época de productor { $epoch }.
# en: 241ffb55
why-txn-holds = La transacción que empieza en el offset { $first_offset } es del id de productor { $producer_id }.
# en: dae85e9b
why-txn-holds-with-id = La transacción que empieza en el offset { $first_offset } es del id de productor { $producer_id } (transactional.id { $transactional_id }).
# en: 71319637
why-txn-ongoing = Su productor no la confirmó ni la abortó. transaction.timeout.ms vence en { DURATION($times_out_in) }; el coordinador la abortará en su primera revisión posterior.
# en: faa3befd
why-txn-timed-out = transaction.timeout.ms venció. El coordinador la abortará en su próxima revisión, si puede escribir en __transaction_state.
# en: 7b92f6aa
why-txn-marker-pending = { $commits ->
    [true] El broker { $coordinator }, el coordinador, decidió confirmar.
   *[false] El broker { $coordinator }, el coordinador, decidió abortar.
} Envía el marcador hasta que { $partition } lo tenga, y antes no empieza ninguna otra transacción de este id.
# en: c6a72fa7
why-txn-marker-not-replicated = Su marcador está en el log del líder, y contará cuando el high watermark lo pase.
# en: cf1414a5
why-txn-hangs = Está colgada: ningún coordinador enviará un marcador, así que ningún plazo la termina. Un operador sí puede: kafka-transactions abort --topic { $topic } --partition { $partition } --start-offset { $first_offset }.
# en: 12fb268c
why-txn-left-out = { $is_marker ->
    [true] El offset { $offset } es el marcador de una transacción. { $consumer } lo saltó; las aplicaciones nunca reciben marcadores.
   *[false] El offset { $offset } es de una transacción abortada. { $consumer } lo recibió y lo omitió (isolation.level=read_committed).
}
# en: 498fc4c4
why-txn-call-blocks = { $producer } está bloqueado en { $method }(), como mucho { DURATION($ends_in) } más (max.block.ms).
# en: e1d62a0d
why-txn-must-repeat = { $method }() de { $producer } agotó su tiempo. Su aplicación debe volver a llamarlo antes que nada.
# en: fe627542
why-txn-in-error = { $is_fatal ->
    [true] { $producer } solo puede cerrarse.
   *[false] { $producer } solo puede abortar su transacción.
} { error-explained }
# en: 3bc7c69d
why-txn-coordinated-in = El coordinador de { $key } es el líder de { $partition }, y debe replicar allí cada cambio.
# en: c87775f8
why-txn-no-internal-topic = { $topic } no se puede crear. Necesita { $replication_factor ->
    [one] { $replication_factor } réplica
   *[other] { $replication_factor } réplicas
} ({ $setting }), pero el clúster solo tiene { $brokers ->
    [one] { $brokers } broker
   *[other] { $brokers } brokers
}.
# en: 2c50cde9
why-txn-awaits-verification = Es la primera escritura de la transacción en la partición, así que el broker { $broker } pregunta antes al coordinador de { $transactional_id }.
# en: 07bed944
why-txn-not-verified = El líder no pudo verificar que la partición está en la transacción; la causa no es su ISR. { error-explained }
# en: 489fd857
why-txn-state-not-replicated = El broker { $coordinator } escribió { $state } en { $partition }, y responderá cuando el high watermark lo pase.
# en: 5dec74ee
n-voters = { $voters ->
    [1] { $voters } votante
   *[other] { $voters } votantes
}
# en: a825777b
why-quorum-active = { CAPITAL_NODE($node) } es el controlador activo, en la época { $epoch }. Llega a { $reached } de { n-voters }, contándose a sí mismo, y confirmar requiere { $needed }.
# en: 7d3aff12
why-quorum-no-majority = Los controladores han perdido la mayoría. { why-quorum-needs } Hasta que se recupere, no se elige ningún líder, no cambia ningún ISR y no se crea nada.
why-quorum-needs = El quórum necesita { $needed } de sus { n-voters }, pero { $reached ->
    [0] no hay ninguno disponible
    [1] ninguno alcanza a otro
   *[other] solo { $reached } se alcanzan entre sí
}.
# en: 637745e3
why-quorum-electing = Ningún controlador puede decidir ahora. Una mayoría de los votantes puede comunicarse, y aún debe elegir uno.
# en: 3f48d88a
why-quorum-follows = { $is_voter ->
    [true] { CAPITAL_NODE($node) } es seguidor en la época { $epoch }, que lidera { NODE($leader) }.
   *[false] { CAPITAL_NODE($node) } es observador, sin voto, en la época { $epoch }, que lidera { NODE($leader) }.
}
# en: 011ba28d
why-quorum-leads = { $is_active ->
    [true] { CAPITAL_NODE($node) } ganó la elección de la época { $epoch } y es el controlador activo.
   *[false] { CAPITAL_NODE($node) } ganó la elección de la época { $epoch }. No estará activo hasta que una mayoría tenga su primer registro.
}
# en: d749a21b
why-quorum-asks-for-votes = { $pre_vote ->
    [true] { CAPITAL_NODE($node) } pide prevotos en la época { $epoch }.
   *[false] { CAPITAL_NODE($node) } pide votos en la época { $epoch }.
} Tiene { $granted } de los { $needed } que necesita, y { $refused ->
    [1] { $refused } negativa
   *[other] { $refused } negativas
}.
# en: 01719aaa
why-quorum-resigned = { CAPITAL_NODE($node) } lideró la época { $epoch } y renunció.
# en: 4ecf703a
why-quorum-knows-no-leader = { CAPITAL_NODE($node) } no conoce al líder del quórum, y se lo pregunta a los controladores.
# en: f1cf61aa
why-quorum-on-another-disk = El conjunto de votantes indica un disco que ya no tiene. No vota hasta que se le quite y se le vuelva a añadir.
# en: d7d53615
why-quorum-uncommitted = { CAPITAL_NODE($node) } tiene { $records ->
    [1] { $records } registro
   *[other] { $records } registros
} sin confirmar en su log de metadatos.
# en: 656f4989
why-quorum-times-out = { $role ->
    [leader] En { DURATION($ends_in) }, { NODE($node) } renunciará, salvo que antes le haga fetch una mayoría.
    [follower] En { DURATION($ends_in) }, { NODE($node) } pedirá prevotos, salvo que antes logre un fetch.
    [unattached] En { DURATION($ends_in) }, { NODE($node) } pedirá prevotos, salvo que antes sepa de un líder.
    [resigned] En { DURATION($ends_in) }, { NODE($node) } pasará a la siguiente época, salvo que antes sepa de un sucesor.
   *[other] En { DURATION($ends_in) }, { NODE($node) } abandonará esta ronda, salvo que antes se decida.
}
# en: bdc036cb
why-quorum-answer-waits = { CAPITAL_NODE($node) } retiene su respuesta a { $api } hasta que el log de metadatos esté confirmado hasta { $offset }. El high watermark es { $high_watermark }.
# en: 33eb22c0
why-quorum-knows-old-leader = { CAPITAL_NODE($node) } aún cree que { NODE($leader) } es el controlador activo. Sus fetches del log de metadatos aún no han encontrado al nuevo.
# en: f9cb4508
why-duplicated = El log del líder de { $partition } lo tiene en los offsets { AND($offsets) }: se reenvió cuando ya
    estaba escrito.
# en: c81c40e1
why-overtaken = Está en el offset { $offset } de { $partition }, y lo precede { $later }, que { $producer } envió
    después.
# en: f8eef940
why-in-place = El log del líder de { $partition } lo tiene una vez, en el offset { $offset }, en el orden en que se
    envió.
# en: 8d6b1db1
why-attempt-refused = Hace { DURATION($ago) }, { $producer } recibió por él un error del broker { $broker }.
    { error-explained }
# en: 591ed4b3
why-attempt-timed-out = Hace { DURATION($ago) }, { $producer } dejó de esperar al broker { $broker }
    ({ $setting }). No podía saber si el registro se había escrito.
# en: ee988041
why-attempt-broker-down = Hace { DURATION($ago) }, { $producer } perdió la conexión con el broker { $broker }, que había
    caído, antes de recibir respuesta. No podía saber si el registro se había escrito.
# en: 70dcbf67
why-attempt-disconnected = Hace { DURATION($ago) }, { $producer } perdió la conexión con el broker { $broker } antes de
    recibir respuesta. No podía saber si el registro se había escrito.
# en: d14ae6bd
why-not-idempotent = { $producer } no es idempotente, así que un líder no distingue un reintento de un registro nuevo.
    enable.idempotence=true, que requiere acks=all, lo evita.
# en: 5845fa31
why-order-not-kept = { $producer } no es idempotente, así que un líder escribe sus lotes según llegan, y tiene
    max.in.flight.requests.per.connection={ $max_in_flight }. enable.idempotence=true, que requiere acks=all, mantiene
    el orden.
# en: 54d410b0
why-idempotence-can-be-fatal = Con ese ajuste, la aplicación de { $producer } debe atender un error fatal creando un productor nuevo:
    librdkafka se detiene para siempre si un líder perdió los últimos registros que recibieron el ack.
# en: 1e826638
why-sequence-not-checked = { $producer } es idempotente, pero el número de secuencia no detuvo el lote. Eso requiere una
    nueva época de productor, un líder sin el estado de ese productor o una regla desactivada.
# en: 8da150f3
why-took = { $producer } tuvo el resultado para { $record } en { $partition } { DURATION($total) } después de send().
# en: 2a221063
why-spent-in-producer = Pasó { DURATION($micros) } en el productor, sin enviar.
# en: cdaa28e2
why-spent-until-append = { $attempts ->
    [1] Pasó { DURATION($micros) } enviado, pero aún sin escribir por un líder.
   *[other] Pasó { DURATION($micros) } en { $attempts } intentos de escritura.
}
# en: bafc5c76
why-spent-replicating = Se escribió, y esperó { DURATION($micros) } a ser confirmado (acks=all).
# en: 66931dd2
why-spent-until-answer = A partir de ahí, el resultado tardó { DURATION($micros) }.
# en: 1fc0f2a3
why-meanwhile = Es la parte más larga. Este era el estado { DURATION($after) } después de send():
# en: 91382321
why-writes-accepted = El broker { $broker } acepta escrituras en { $partition }: su ISR ({ $isr }) tiene { n-members },
    y acks=all necesita { $min_insync_replicas }.
# en: 4c420314
why-writes-refused = El broker { $broker } rechaza acks=all con NOT_ENOUGH_REPLICAS: el ISR de { $partition } ({ $isr })
    tiene { n-members }, y necesita { $min_insync_replicas } (min.insync.replicas). { $commits ->
    [true] Acepta acks=1 y acks=0, y confirma esos registros.
   *[false] Acepta acks=1 y acks=0, pero no confirma nada.
}
# en: d19ffd37
why-assigned = La asignación de { $partition } incluye { broker-list }.
# en: 7e96061c
why-reassigned = Una reasignación nombró los brokers hace { DURATION($ago) }.
# en: c88bb998
why-assigned-by-hand = La petición que creó la partición nombró sus brokers, así que no los eligió el controlador.
# en: 7918e32f
why-placed-by-controller = { $has_racks ->
    [true] Los eligió el controlador al crear la partición: toma por turno los racks, y los brokers de cada uno, desde
        un inicio aleatorio.
   *[false] Los eligió el controlador al crear la partición: toma por turno los brokers registrados, desde un inicio
        aleatorio.
} La carga y el espacio en disco no influyen.
# en: f3c96c98
why-assigned-before-run = No los eligió ninguna petición de esta ejecución, así que no se sabe quién lo hizo.
# en: ed7d71ca
why-replicas-stay = Kafka nunca traslada una réplica por sí mismo, ni cuando un broker falla o se añade. Para eso hace
    falta una reasignación.
# en: 7f57630d
why-on-fenced-broker = El broker { $broker } está excluido pero sigue registrado. Un broker así conserva sus réplicas, y
    recibe otras nuevas cuando no hay bastantes más.
# en: 9cca6988
why-only-replica = La única réplica de { $partition } está en el broker { $broker } (factor de replicación 1), así que
    ningún otro puede relevarlo.
# en: 31640f96
why-shared-rack = { COUNT($brokers) } de las { $replicas } réplicas de { $partition } están en el rack { $rack }, en
    { broker-list }, y caen con él.
# en: 02cfa5f5
why-min-isr-capped = min.insync.replicas={ $configured } cuenta aquí como { $replicas }: se limita al número de réplicas
    de { $partition }.
# en: 8383325c
why-min-isr-out-of-reach = min.insync.replicas={ $configured } supera el factor de replicación de { $partition }, { $replicas }, y esta versión de Kafka no lo reduce. Así que acks=all se rechaza siempre.
# en: 1a9d9df1
why-no-spare-replica = Con min.insync.replicas={ $configured } y un factor de replicación de { $replicas },
    { $partition } necesita todas las réplicas sincronizadas.
# en: c274e46c
why-as-above = La causa se indica más arriba.
why-same-for = Lo mismo ocurre con { NODE($nodes) }.
why-similar-for = Lo mismo ocurre con { NODE($nodes) }, aunque con otros tiempos.
# en: 016a8d26
why-unclean-election-ignored = unclean.leader.election.enable=true, pero el controlador KRaft de Kafka 3.6 lo ignora: una
    réplica a la que pueden faltarle registros confirmados solo se elige si un operador lo pide.
# en: b37b1d89
why-session-ends-at-once = Si no llega ningún latido del broker { $broker }, su sesión termina en { DURATION($ends_in) }.
    Entonces el controlador lo excluye y lo saca de sus ISR.
# en: 5e9ba31f
why-being-written = { CAPITAL_NODE($node) } recibió los registros y los está escribiendo, durante { DURATION($ends_in) } más. Su
    disco es lento: cada escritura tarda { DURATION($by) } más.
