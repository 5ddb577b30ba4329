# en: e004fb5f
narration-wait-shortened = Aquí se acorta esa espera.
narration-of-partition = { $partition ->
    [none] { "" }
   *[other] { $partition }:{ " " }
}
narration-for-partition = { $partition ->
    [none] { "" }
   *[other] { $partition }:{ " " }
}
# en: 36158ac5
narration-process = { NODE($node) }
# en: 831b5fae
narration-error = { error-explained }
# en: 60095361
narration-error-detail = { $error }: { $detail }
# en: dfbf957b
narration-leaderless = { narration-for-partition }Nadie lidera. No se puede escribir ni leer.
# en: a74358c6
narration-leaderless-why = De ninguna copia disponible se sabe que tenga todos los registros a salvo.
# en: ff438c58
narration-single-copies = { $partitions ->
    [one] { $partitions } partición tiene su única réplica en { broker-list }, así que ningún otro broker puede
        liderarla.
   *[other] { $partitions } particiones tienen su única réplica en { broker-list }, así que ningún otro broker puede
        liderarlas.
}
# en: 8040d94f
narration-awaited = { COUNT($brokers) ->
    [0] El controlador espera a una copia que pueda liderar.
   *[other] El controlador espera al broker { JOIN($brokers, separator: " o ") }.
}
# en: 2d862c99
narration-elr-crashed = { COUNT($brokers) ->
    [1] El broker { $brokers } los tenía todos, pero cayó: saldrá de las réplicas elegibles (ELR) cuando vuelva.
   *[other] Los brokers { AND($brokers) } los tenían todos, pero cayeron: cada uno saldrá de las réplicas elegibles (ELR) cuando vuelva.
} Si no queda ninguna, se elige al último líder.
# en: 7036cdfa
narration-dropped-from-elr = { narration-of-partition }El broker { $broker } volvió, pero no puede liderar.
# en: 15233631
narration-dropped-from-elr-why = No se detuvo limpiamente y pudo perder registros, así que salió de las réplicas elegibles (ELR).
# en: a52db319
narration-crashed-leader = { narration-of-partition }Tumbaste al líder. Aún no hay otro.
# en: 70dbf416
narration-crashed-several = { narration-for-partition }Tumbaste { NODE($nodes) }. Aún no hay otro líder.
# en: e5498248
narration-leader-down = { narration-of-partition }El líder, el broker { $broker }, está caído. Aún no hay otro.
# en: b6d5f597
narration-session-runs = El controlador no recibe sus latidos, y espera a que acabe su sesión.
# en: 0650ab27
narration-no-controller = Solo el controlador puede nombrar uno, y no está en marcha.
# en: 101bd2b2
narration-elected = { narration-of-partition }Ahora lidera el broker { $broker }.
# en: f3c3a275
narration-elected-unclean = No estaba sincronizado: es una elección no limpia, y lo que le falte se pierde.
# en: d1d30abe
narration-elected-last-known = De ninguna copia se sabía que estuviera completa, así que se eligió al último líder. Lo que le falte se pierde.
# en: dd76c6cf
narration-elected-preferred = Es el líder preferido, el primero de la asignación.
# en: d798e91d
narration-turn-to-it = { $has_followers ->
    [true] Seguidores, productores y consumidores acuden a él.
   *[false] Productores y consumidores acuden a él.
}
# en: 944e1839
narration-nothing-lost = Tiene todos los registros que estaban a salvo, así que no se pierde nada. { $has_followers ->
    [true] Seguidores y clientes acuden a él.
   *[false] Los clientes acuden a él.
}
# en: 79846543
narration-brokers-are = { COUNT($brokers) ->
    [1] El broker { $brokers } está
   *[other] Los brokers { AND($brokers) } están
}
# en: 3e231e1b
narration-too-few = { $holds_high_watermark ->
    [false] Hay menos de { $needed } copias sincronizadas (min.insync.replicas): acks=all se rechaza.
   *[true] Hay menos de { $needed } copias sincronizadas (min.insync.replicas): acks=all se rechaza y el high watermark se detiene.
}
# en: 5435d507
narration-unnoticed = { narration-of-partition }{ narration-brokers-are } fuera de servicio, pero aún en el ISR.
# en: 7325c038
narration-unnoticed-why = Ningún registro nuevo queda a salvo hasta que el controlador lo note.
# en: 67d646e8
narration-left-isr = { narration-for-partition }{ narration-brokers-are } ahora fuera del ISR.
# en: e9018bc6
narration-lagged = El líder dejó fuera del ISR { broker-list }, tras { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms).
# en: d3572049
narration-writing-goes-on = El líder solo espera a las copias sincronizadas (el ISR), así que se sigue escribiendo.
# en: 1c7d3788
narration-all-in-sync = { narration-of-partition }Todas las copias están sincronizadas.
# en: b75634d4
narration-any-could-lead = Cualquiera podría liderar.
# en: b80fef3c
narration-joined-isr = { narration-for-partition }{ narration-brokers-are } ya en el ISR.
# en: 844289ba
narration-keeps-leading = El broker { $leader } sigue liderando.
# en: 6556a339
narration-back = El broker { $broker } volvió.
# en: dc5e3576
narration-registers = { $has_old_session ->
    [true] Se registra en el controlador, una vez acabada su sesión anterior.
   *[false] Se registra en el controlador y conoce su papel.
}
# en: 142e1f42
narration-back-with-tail = { narration-of-partition }{ $alone ->
    [true] El broker { $broker } volvió, con una cola que el líder nunca tuvo.
   *[false] El broker { $broker } volvió, con una cola que el líder no tiene.
}
# en: 8d6e1115
narration-logs-part = Ahora sigue al broker { $leader }. Su primer fetch muestra que sus logs se separan en el offset { $offset }.
# en: 2fa79f4f
narration-cuts-tail = { narration-for-partition }{ $alone ->
    [true] El broker { $broker } trunca lo que solo él tenía.
   *[false] El broker { $broker } trunca lo que el líder no tiene.
}
# en: 38932fb2
narration-leader-decides = Manda el log del líder, no el más largo. Luego copia lo que le falta.
# en: f6a6cd06
narration-back-as-follower = { narration-of-partition }El broker { $broker } volvió, como seguidor.
# en: 8ccd9366
narration-catches-up = Lidera el broker { $leader }. Una copia cuenta como sincronizada cuando su fetch muestra que lo alcanzó.
# en: 0857af79
narration-back-in-sync = { narration-for-partition }El broker { $broker } vuelve a estar sincronizado.
# en: 1908e357
narration-tail-gone = { $alone ->
    [true] Lo que solo él tenía se perdió para siempre.
   *[false] Truncó lo que el líder no tiene.
}
# en: eb56cda6
narration-sets-out = Tu registro va camino del líder.
# en: 03694773
narration-under-way = Se está escribiendo el registro { $name }.
# en: 9209b670
narration-not-written-yet = El líder aún no tiene tu registro.
# en: aa863dbc
narration-at-former-leader = Tu registro está atascado en una petición al broker { $broker }, que no lidera.
# en: 75306d39
narration-waits-for-former-leader = El productor espera a que el broker { $broker } responda o se cierre la conexión,
    durante un máximo de { DURATION($timeout) } ({ $setting }). Solo entonces puede probar con el líder.
# en: 310243fe
narration-waits-for = { $acks ->
    [0] Con acks=0, el productor no espera a nadie.
    [1] Con acks=1, el productor espera al líder.
   *[all] Con acks=all, el productor espera a todas las copias sincronizadas.
}
# en: 36a1a706
narration-turned-away = Un broker lo rechazó, así que el productor busca al líder y reintenta.
# en: 84221443
narration-in-producer = Sigue esperando en el productor.
# en: e4b69737
narration-last-answer = Su última respuesta fue { error-explained }
# en: fb2f9e1c
narration-leader-obstacle = { $obstacle ->
    [cut] El productor está aislado del líder, el broker { $broker }.
    [held] Los mensajes entre el productor y el líder, el broker { $broker }, están retenidos.
    [paused] El líder, el broker { $broker }, está en pausa.
    [slow-disk] El líder, el broker { $broker }, tiene un disco lento.
   *[other] El productor espera al líder, el broker { $broker }.
}
# en: aee4bf78
narration-holders = { COUNT($brokers) ->
    [1] Solo el broker { $brokers } tiene el registro { $name }.
   *[other] Los brokers { AND($brokers) } tienen el registro { $name }.
}
# en: a9e8fba1
narration-waits-for-followers = Con acks=all, el productor espera a que los seguidores lo copien.
# en: 1f3fd7a6
narration-answers-at-once = Con acks=1, el líder responde enseguida, sin esperar a una copia.
# en: 46554f0d
narration-at-risk = Con acks={ $acks }, el productor ya terminó. Si este broker cae ahora, el registro se pierde.
# en: 3bc25b80
narration-done-without-copy = Con acks={ $acks }, el productor ya terminó, aunque ningún seguidor tiene aún el registro.
# en: e0071d4f
narration-fetch-tells = Un seguidor dice al líder que tiene un registro al pedir el siguiente.
# en: 2ec6eb28
narration-stands-still = Hay muy pocas copias sincronizadas: el high watermark se detiene, y ningún consumidor puede leerlo.
# en: dfcbde2d
narration-counts-on = No está a salvo mientras el líder aún espere por { broker-list }.
# en: 43273503
narration-follower-obstacle = { $obstacle ->
    [cut] El líder espera al broker { $broker }, que está aislado de él.
    [held] El líder espera al broker { $broker }, cuyos mensajes están retenidos.
    [paused] El líder espera al broker { $broker }, que está en pausa.
    [slow-disk] El líder espera al broker { $broker }, cuyo disco es lento.
    [held-back] El líder espera al broker { $broker }, que está frenado.
    [late] El líder espera al broker { $broker }, que va atrasado.
   *[other] El líder espera al broker { $broker }.
} Un seguidor que lleva { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms) sale del ISR.
# en: 4d541eb3
narration-not-at-leader = El líder que nombró el controlador no lo tiene.
# en: 19a47b17
narration-safe = { $deleted ->
    [true] El registro { $name } se confirmó, y ya está borrado.
   *[false] { $alone ->
        [true] El registro { $name } está confirmado, pero solo lo tiene un broker.
       *[false] El registro { $name } está a salvo.
    }
}
# en: eb696c43
narration-safe-why = { $deleted ->
    [true] El log del líder empieza después de él.
   *[false] { $everywhere ->
        [true] Todas las copias sincronizadas lo tienen, así que el high watermark lo pasó y los consumidores pueden leerlo.
       *[false] El high watermark lo pasó, así que los consumidores pueden leerlo.
    }
}
# en: d083dd0a
narration-answer-gets-lost = La próxima respuesta al productor se perderá en el camino.
# en: 79341b67
narration-resent = El registro { $name } está a salvo, pero el productor no lo sabe.
# en: bc98df2a
narration-resent-why = No llegó respuesta, así que el productor reenvía el registro.
# en: df8cdf9b
narration-written-once = El registro { $name } se reenvió, y se escribió una vez.
# en: 99df3192
narration-written-once-why = El productor es idempotente: el líder reconoció el registro por su número de secuencia. Con acks=1 no lo sería.
# en: 5429a295
narration-duplicate = { $count ->
    [2] El registro { $name } está dos veces en el log.
   *[other] El registro { $name } está { $count } veces en el log.
}
# en: 38bfe8bb
narration-duplicate-why = El productor no recibió el ack y lo reenvió. No es idempotente, así que el líder no distingue un reintento de un registro nuevo.
# en: 9494ba88
narration-duplicated = { $records ->
    [1] { $count ->
        [2] El registro { $name } está dos veces en { $partition }.
       *[other] El registro { $name } está { $count } veces en { $partition }.
    }
   *[other] { narration-lost-count } registros de { $partition } están duplicados.
}
# en: 01ccb039
narration-duplicated-why = { $producer } no recibió el ack y reintentó. No es idempotente, así que el líder no distingue
    un reintento de un registro nuevo.
# en: 08ebcec5
narration-overtaken = El orden en { $partition } ha cambiado: el registro { $name } está detrás de { $later }, que se
    envió después.
# en: 731ca4ca
narration-overtaken-why = Se escribió antes un lote posterior. { $producer } no es idempotente, así que el líder no
    comprueba el orden.
# en: 1bc46822
narration-refused = { narration-of-partition }Rechazado: hay muy pocas copias sincronizadas.
# en: 0a1f3125
narration-refused-why = acks=all necesita { $needed } (min.insync.replicas). No se escribió nada; el productor sigue intentándolo.
# en: cf908c44
narration-send-failed = El envío de tu registro ha fallado.
# en: 9fe534b9
narration-gave-up = El productor abandonó tu registro.
# en: 7dd6278f
narration-gave-up-why = Ningún intento tuvo éxito a tiempo, así que informa de un fallo a su aplicación.
# en: 22da8f16
narration-no-leader-for-record = No hay líder que acepte tu registro.
# en: 63f1be73
narration-keeps-trying = El productor lo conserva, y reintenta hasta que responda un líder.
# en: f06c9127
narration-sent-once = Con acks={ $acks }, el productor no lo reenvía.
# en: f15ced26
narration-undecided = Aún no se sabe qué será del registro { $name }.
# en: b31d1bdd
narration-undecided-why = { $has_result ->
    [true] Solo sobrevive si el próximo líder lo tiene.
   *[false] Sobrevive si el próximo líder lo tiene, o si el productor lo reenvía.
}
# en: aa1f81a9
narration-safe-now = El registro { $name }, que iba en camino, ya está a salvo.
# en: e0dbad8e
narration-not-safe-yet = El registro { $name } aún no está a salvo.
# en: 5b2ecc11
narration-still-has-it = El productor aún tiene tu registro, y reintenta.
# en: 7289729d
narration-record-lost = El registro { $name } se perdió.
# en: e701f1ea
narration-lost-count = { $exact ->
    [true] { $records }
   *[false] al menos { $records }
}
# en: 8e672cbd
narration-records-lost = { narration-for-partition }Se perdieron { $records } registros.
# en: d61c9142
narration-lost-differently = Se perdieron de distintas maneras. El más reciente es el registro { $name }.
# en: f7ef192c
narration-newest-lost = El más reciente es el registro { $name }.
# en: 87ae2fbd
narration-only-it-had = Solo lo tenía el broker { $broker }.
# en: 5d09bed4
narration-never-finds-out = { $acks ->
    [0] Con acks=0, el productor nunca se entera.
   *[other] El productor informó de éxito (acks={ $acks }), y nunca se entera.
}
# en: 1f213a53
narration-sends-failed = Han fallado envíos de { $producer } con { $error }.
# en: 3af93518
narration-received-again = { $consumer } ha recibido de nuevo registros de { $partition }.
# en: 794e4c53
narration-skipped = { $consumer } se ha saltado registros de { $partition }.
# en: 1f3b9a73
narration-partitions = { $more ->
    [0] { AND($names) }
   *[other] { $names } y { $more } más
}
# en: 437ee819
narration-departure = { $why ->
    [session-ended] el controlador no recibió sus latidos en toda una sesión
    [shuts-down] se estaba apagando
    [restarted] se había reiniciado
    [unregistered] fue dado de baja
    [moved] una reasignación quitó su réplica
    [lost-directory] perdió su disco
    [failed-directory] había fallado el directorio de logs de su réplica
    [unclean] se eligió una réplica de fuera del ISR
    [lagged] llevaba { DURATION($limit) } sin ponerse al día (replica.lag.time.max.ms)
    [never-caught-up] no había alcanzado ni una vez el final del log de este líder
   *[other] { $why }
}
# en: beadf678
narration-change-lost = { $records ->
    [1] Se perdió el registro { $name } de { $partition }.
   *[other] Se perdieron { $records } registros de { $partition }, todos del mismo modo. El más reciente es el
        registro { $name }.
} { $cause }
# en: 049aef27
narration-change-leaderless = { $why ->
    [none] El broker { $other } dejó de liderar { $partitions }. No se pudo elegir otra réplica.
   *[other] El broker { $other } dejó de liderar { $partitions }: { narration-departure }. No se pudo elegir otra réplica.
}
# en: cbe66eba
narration-change-elected = { $why ->
    [preferred] { narration-was-elected }, por ser el líder preferido.
    [available] { narration-was-elected }: estaba disponible, y se sabe que tiene todos los registros a salvo.
    [last-known-leader] { narration-was-elected }, por ser el último líder conocido: el ISR y el ELR estaban vacíos.
    [unclean] { narration-was-elected } en una elección no limpia: no había réplicas disponibles en el ISR ni en el ELR.
    [none] { narration-was-elected }.
   *[other] { narration-was-elected }. El broker { $other } tuvo que ceder: { narration-departure }.
}
# en: c3a73abf
narration-was-elected = { CAPITAL_NODE($node) } fue elegido líder de { $partitions }
# en: c16c32f0
narration-change-controller = { CAPITAL_NODE($node) } pasó a ser el controlador activo: lo eligió la mayoría de los votantes.
# en: 486ee823
narration-change-truncated = { $why ->
    [truncation] { CAPITAL_NODE($node) } truncó { $partitions } ({ OFFSETS($first, $count) }), para coincidir con el log del líder.
    [power-loss] { CAPITAL_NODE($node) } perdió parte de { $partitions } ({ OFFSETS($first, $count) }) con el corte de luz: no estaba volcada a disco.
    [disk-loss] { CAPITAL_NODE($node) } perdió con su disco lo que tenía de { $partitions } ({ OFFSETS($first, $count) }).
   *[other] { CAPITAL_NODE($node) } perdió parte de { $partitions } ({ OFFSETS($first, $count) }).
}
# en: 693a2557
narration-change-metadata-truncated = { CAPITAL_NODE($node) } truncó su log de metadatos, para coincidir con el de su líder.
# en: cfb48334
narration-change-metadata-lost = { CAPITAL_NODE($node) } lidera el quórum sin metadatos que estaban confirmados. Esos metadatos se han perdido.
# en: 77450a88
narration-change-send-failed = { $is_at_once ->
    [true] El envío de { narration-failed-records } falló a los { CLOCK($last) } s
   *[false] El envío de { narration-failed-records } falló entre los { CLOCK($first) } s y los { CLOCK($last) } s
} con { error-explained }{ $setting ->
    [none] { "" }
   *[other] { " " }{ why-gave-up }
}{ $refusal ->
    [none] { "" }
   *[other] { " " }{ $refusal }
}
# en: e59b3a0c
narration-failed-records = { $partition ->
    [none] { n-records } de { $producer }
   *[other] { n-records } de { $producer } para { $partition }
}
# en: 75af3f39
narration-refused-before = Antes, el broker { $broker } había respondido a { n-records } con { error-explained }
# en: 86d9a9d8
narration-change-produce-refused = El broker { $other } rechazó registros de { $node } para { $partitions } con { error-explained }
# en: f89095b6
narration-change-request-refused = Se respondió a una petición con { error-explained }
# en: 09ff0925
narration-change-call-failed = Una llamada de { $node } falló con { $error }.
# en: 8d7dd1d6
narration-change-left-group = { $why ->
    [not-polling] { $node } salió de su grupo: su aplicación llevaba max.poll.interval.ms sin llamar a poll().
    [session-expired] El coordinador sacó a { $node } de su grupo: no recibió ningún latido suyo en toda una sesión.
    [too-slow] El coordinador sacó a { $node } de su grupo: no hizo su parte de un rebalanceo dentro de max.poll.interval.ms.
   *[other] { $node } salió de su grupo.
}
# en: 159880c7
narration-change-txn-timed-out = El broker { $other } abortó la transacción de { $why }: estuvo abierta más de
    transaction.timeout.ms.
# en: 994d7037
narration-change-proposal-refused = El controlador rechazó el ISR que { NODE($node) } propuso para { $partitions } con { error-explained }
# en: cf580cc6
narration-change-left-isr = { $why ->
    [none] { CAPITAL_NODE($node) } salió del ISR de { $partitions }.
   *[other] { CAPITAL_NODE($node) } salió del ISR de { $partitions }: { narration-departure }.
}
# en: e7ecf5a2
narration-change-left-elr = { $why ->
    [restarted] { CAPITAL_NODE($node) } salió del ELR de { $partitions }: no se había detenido limpiamente.
   *[other] { CAPITAL_NODE($node) } salió del ELR de { $partitions }.
}
# en: 177a3bbe
narration-change-joined-isr = { $why ->
    [available] { CAPITAL_NODE($node) } entró al ISR de { $partitions }, como su nuevo líder.
    [caught-up] { CAPITAL_NODE($node) } entró al ISR de { $partitions }: su fetch mostró que estaba sincronizado.
   *[other] { CAPITAL_NODE($node) } entró al ISR de { $partitions }.
}
# en: 6050c1b7
narration-change-created = { $node ->
    [none] El controlador creó { $partitions }, sin líder.
   *[other] El controlador creó { $partitions }, con { NODE($node) } como líder.
}
# en: 421332fd
narration-change-more = { $count ->
    [1] Se omite un cambio menor.
   *[other] Se omiten { $count } cambios menores.
}
# en: c3b72395
narration-try-send = enviar un registro con acks=all
# en: b8753fba
narration-try-crash = { $name ->
    [none] tumbar al líder
   *[other] tumbar al líder de { $name }
}
# en: 73e2e4dd
narration-try-start = volver a iniciar { NODE($nodes) }
# en: 2857d0cc
narration-try-risk = arriesgar un registro con acks=1
# en: ed5a680c
narration-try-crash-now = tumbar al líder ahora
# en: c473badf
narration-try-crash-followers = { $name ->
    [none] tumbar a los seguidores
   *[other] tumbar a los seguidores de { $name }
}
# en: 3a576c44
narration-try-send-all = enviar con acks=all
# en: 2ce0b317
narration-try-commit = confirmar la transacción
# en: 3c5aa2f5
narration-try-story = una historia
# en: 6954fc55
narration-try-busy-cluster = un clúster con tráfico
# en: 0645dbd1
narration-try-racks = seis brokers en tres racks
# en: f3b4399f
narration-try-keep-sending = seguir enviando con acks=all
# en: e098b063
narration-try-switch-to-acks-1 = cambiar a acks=1
# en: 746a57cd
narration-try-crash-broker = tumbar el broker { $broker }
# en: 5c43eed4
narration-try-crash-a-leader = tumbar a un líder
# en: e6dd6e26
narration-try-crash-rack = tumbar el rack { $rack }
# en: 3157de21
narration-steady = { $partitions ->
    [1] El productor envía { $rate } registros por segundo.
   *[other] El productor envía { $rate } registros por segundo a { $partitions } particiones.
}
# en: 7013b800
narration-steady-back = { COUNT($nodes) ->
    [1] { CAPITAL_NODE($nodes) } ha vuelto, { narration-steady-sync }.
   *[other] { CAPITAL_NODE($nodes) } han vuelto, { narration-steady-sync }.
}
# en: e4f944bd
narration-steady-sync = { $in_sync ->
    [true] ya en el ISR
   *[false] aún fuera del ISR
}
# en: b5eae92f
narration-steady-unnoticed = El controlador aún no lo ha notado.
# en: 163be3ed
narration-steady-leads = Ahora el broker { $broker } lidera { $name }.
# en: 6e717098
narration-steady-new-leaders = { $partitions } particiones tienen un líder nuevo.
# en: e8c68fbd
narration-steady-still-waiting = Las escrituras siguen esperando.
# en: 0b684516
narration-steady-partitions = { $partitions ->
    [1] una partición
   *[other] { $partitions } particiones
}
# en: c886adf9
narration-steady-wait-for-leader = Las escrituras en { narration-steady-partitions } esperan a un líder.
# en: 29c02f21
narration-steady-wait-for-copy = Con acks=all, las escrituras en { narration-steady-partitions } esperan a un seguidor caído.
# en: 4e93a92c
narration-steady-waited = Las escrituras esperaron hasta { DURATION($wait) }.
# en: 91a682be
narration-steady-nothing-lost = No se perdió nada.
# en: 2cf935c4
narration-steady-nothing-more-lost = No se perdió nada más.
# en: be796b1f
narration-steady-luck = Con acks={ $acks }, fue suerte.
# en: 7fa177b1
narration-steady-unknown-partitions = El productor todavía no sabe que el topic ha crecido en { narration-steady-partitions }.
# en: 7ec08c8a
narration-steady-stopped = El productor ha dejado de enviar.
# en: 35990017
narration-steady-stopped-text = Aún intenta entregar los registros que están en camino.
# en: fff04e59
narration-will-send-once = Con acks=0 el productor lo envía una sola vez, y no se enterará si no llega.
# en: 80fdcdaa
narration-steady-acks = El productor envía con acks={ $acks }.
# en: 2df7708e
narration-steady-unreadable = Los registros nuevos de { narration-steady-partitions } no se pueden leer: hay muy pocas réplicas sincronizadas.
