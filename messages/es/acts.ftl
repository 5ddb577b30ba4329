# en: 64de62e5
narration-request-refused = La petición fue rechazada.
# en: 2cc03b96
narration-request-error = El error fue { $error }.
# en: e47c427d
narration-unanswered = La petición no tuvo respuesta.
# en: 146be9c1
narration-unanswered-text = Se perdió la conexión o se agotó el tiempo. Su emisor no sabe si se llevó a cabo.
# en: d450505c
narration-still-unanswered = La petición espera una respuesta, y no hay ningún controlador activo que la atienda.
# en: e8dc52bd
narration-tool = Ejecutaste { $program }.
# en: 26ca1706
narration-tool-text = La salida de la herramienta dice si funcionó.
# en: 454efa52
narration-tool-refused = La herramienta rechazó el comando.
# en: b5797f0e
narration-tool-failed = La herramienta ha fallado.
# en: f8bda1bb
narration-tool-printed = Imprimió: «{ $printed }».
# en: 1ffd2fc0
narration-change-tool-failed = { $outcome } { narration-tool-printed }
# en: 3a5c4571
narration-other = Cambiaste la ejecución.
# en: 0e59bc35
narration-other-text = Desde aquí difiere de la historia.
# en: a2c80b31
narration-crash = Tumbaste { NODE($nodes) }.
# en: 3b9f1f6a
narration-crash-text = No se avisa a nadie. El controlador excluye a un broker cuando acaba su sesión, broker.session.timeout.ms después del último latido.
# en: 3ceae04f
narration-fenced-text = { COUNT($nodes) ->
    [1] El controlador ha excluido al broker, así que no hay liderazgo que traspasar.
   *[other] El controlador ha excluido a los brokers, así que no hay liderazgo que traspasar.
}
# en: 98eae536
narration-stop = Detuviste { NODE($nodes) }: apagado controlado.
# en: 37abb565
narration-asked-to-stop = Pediste apagar { NODE($nodes) }.
# en: 1c3fcc0f
narration-stop-text = { COUNT($nodes) ->
    [1] Antes de irse, pide al controlador que lo saque del ISR y traspase sus liderazgos, si los tiene.
   *[other] Antes de irse, piden al controlador que los saque del ISR y traspase sus liderazgos, si los tienen.
}
# en: a0156e54
narration-start = Iniciaste { NODE($nodes) }.
# en: 85bec021
narration-start-text = { COUNT($nodes) ->
    [1] Se registra en el controlador y copia lo que falta a sus réplicas. Luego puede entrar en sus ISR.
   *[other] Se registran en el controlador y copian lo que falta a sus réplicas. Luego pueden entrar en los ISR.
}
# en: 20af2acd
narration-roll = Reiniciaste { NODE($nodes) }.
# en: b354750a
narration-roll-text = { COUNT($nodes) ->
    [1] Se detiene, se inicia y se espera a que vuelva.
   *[other] Uno tras otro se detiene, se inicia y se espera a que vuelva.
} Mira cómo se van los liderazgos, y si regresan.
# en: c00af2f9
narration-pause = Pausaste { NODE($nodes) }.
# en: b54779e7
narration-pause-text = Así se ve una recolección de basura larga. { COUNT($nodes) ->
    [1] Las conexiones siguen abiertas; al acabar su sesión, el controlador lo excluye.
   *[other] Las conexiones siguen abiertas; al acabar sus sesiones, el controlador los excluye.
}
# en: 1b0b4d93
narration-resume = Reanudaste { NODE($nodes) }.
# en: b35b6c2c
narration-resume-text = { COUNT($nodes) ->
    [1] Continúa con sus metadatos de antes de la pausa. Mira cómo se entera de lo que cambió.
   *[other] Continúan con sus metadatos de antes de la pausa. Mira cómo se enteran de lo que cambió.
}
# en: 300e4597
narration-power-loss = Corte de luz en { NODE($nodes) }. Se perdió lo que solo estaba en memoria.
# en: a4e6eaae
narration-power-loss-text = Por defecto, Kafka casi no vuelca a disco: la durabilidad viene de las otras réplicas. A diferencia de una caída, un corte de luz no cierra ninguna conexión, así que los clientes tienen que agotar un tiempo de espera.
# en: 2e5758f0
narration-power-loss-when-down-text = Por defecto, Kafka casi no vuelca a disco: la durabilidad viene de las otras réplicas. El proceso ya había cerrado sus conexiones, así que nada cambia para los clientes.
# en: 073a8794
narration-lose-disk = { COUNT($nodes) ->
    [1] { SUBJECT($nodes) } perdió su disco. No queda nada.
   *[other] { SUBJECT($nodes) } perdieron sus discos. No queda nada.
}
# en: edfc7392
narration-lose-disk-text = { COUNT($nodes) ->
    [1] Al arrancar tendrá que copiarlo todo de los líderes.
   *[other] Al arrancar tendrán que copiarlo todo de los líderes.
} Para eso hace falta un líder que aún tenga los registros.
# en: 7a7cc9a5
narration-isolate = Aislaste { NODE($nodes) }.
# en: 7912eb1d
narration-isolate-text = { $is_running ->
    [false] Un broker caído sigue aislado cuando vuelve a arrancar, hasta que lo reconectes.
   *[true] Un broker aislado pierde el contacto con el resto del clúster, pero no con los clientes.
}
# en: c4acc97a
narration-isolated-leader-text = Un líder aislado pierde el contacto con el clúster, pero no con los clientes, así que
    sigue recibiendo escrituras.
# en: b853f85c
narration-slow-disk = { $by ->
    [0] El disco ya no va lento en { NODE($nodes) }.
   *[other] Cada escritura en { NODE($nodes) } tarda ahora { DURATION($by) } más.
}
# en: e25106bf
narration-slow-text = { $by ->
    [0] Mira cómo se pone al día quien se atrasó.
   *[other] Mira quién se atrasa por ello, y quién tiene que esperar.
}
# en: b0251646
narration-close = Cerraste { NODE($nodes) }.
# en: 9a38334a
narration-client-text = Lo que escribió o guardó queda como está.
# en: c64ca866
narration-crash-producer-text = Los registros que un productor aún no ha enviado solo están en su memoria, y desaparecen con él. No se informa de ningún fallo.
# en: bdf56d65
narration-controller-text = Los registros no pasan por un controlador. El activo elige a los líderes y aprueba cada cambio de un ISR.
# en: bed2ef0f
narration-link = { $both_ways ->
    [true] entre { NODE($from) } y { NODE($to) }
   *[false] desde { NODE($from) } hacia { NODE($to) }
}{ $purpose ->
    [none] { "" }
   *[other] { " " }(tráfico { $purpose })
}
# en: 4ab7b2a6
narration-links-of = desde y hacia { NODE($node) }
# en: b92efde0
narration-all-links = en todas partes
# en: c01771bc
narration-cut = Cortaste la red { $link }.
# en: e7f3432d
narration-cut-text = No se avisa a ninguno de los dos lados. No pasa ningún mensaje hasta que se repare el corte.
# en: 15039a4a
narration-heal = { $reconnected ->
    [processes] Reconectaste { NODE($nodes) }.
    [link] Restableciste la conexión { $link }.
    [all] Reconectaste todo el clúster.
   *[none] Restableciste la red { $link }.
}
# en: ca2d05fd
narration-heal-text = Los mensajes en espera llegan en la próxima retransmisión de TCP.
# en: c6c1dfcc
narration-goes-on = Se entregan los mensajes que esperaban, salvo que el enlace también esté cortado.
# en: 9f7ee859
narration-slow = { $by ->
    [0] Los mensajes { $link } ya no van lentos.
   *[other] Los mensajes { $link } tardan ahora { DURATION($by) } más.
}
# en: b17c66b3
narration-hold = Los mensajes { $link } están retenidos.
# en: 3b8d3c0a
narration-hold-text = Esperan justo antes de entregarse. Déjalos pasar de uno en uno y mira qué cambia cada uno.
# en: 35183105
narration-release = Soltaste los mensajes { $link }.
# en: 95b235b6
narration-step = { $count ->
    [1] Dejaste pasar un mensaje { $link }.
   *[other] Dejaste pasar { $count } mensajes { $link }.
}
# en: 19613340
narration-step-text = Los siguientes vuelven a retenerse.
# en: 3da7dc8c
narration-lose = Elegiste perder el próximo mensaje { $link }.
# en: f112f51e
narration-reset = Reiniciaste las conexiones { $link }.
# en: 605be8c0
narration-reset-text = TCP solo pierde un mensaje junto con su conexión. Ambos lados se enteran y se reconectan.
# en: b3ab83ad
narration-add-producer = Añadiste «{ $node }», un productor con acks={ $acks }.
# en: ccaf392c
narration-add-producer-text = Espera hasta { DURATION($linger) } a más registros antes de enviar un lote (linger.ms).
# en: 89502ba2
narration-add-consumer = Añadiste «{ $node }», un consumidor.
# en: 1c3839db
narration-add-consumer-text = No lee nada hasta recibir una partición o suscribirse a un topic.
# en: cf5c330b
narration-produce = { $count ->
    [1] Tu registro va a { $topic } con acks={ $acks }
   *[other] Tus { $count } registros van a { $topic } con acks={ $acks }
}{ $every ->
    [none] { "." }
   *[other] , uno cada { DURATION($every) }.
}
# en: 7efea7b6
narration-produce-text = { $acks ->
    [0] El productor no espera nada. Mira si alguien notaría su pérdida.
    [1] El líder responde en cuanto lo escribe. Mira cómo sale la respuesta antes de que lo pida un seguidor.
   *[all] La respuesta espera a que lo tengan todas las réplicas sincronizadas. Mira cómo piden los seguidores y avanza el high watermark.
}
# en: 3b119caa
narration-produce-unreplicated = { $topic } no tiene seguidores, así que el líder responde en cuanto ha escrito un
    registro.
# en: 2e0fdcba
narration-rate = { $every ->
    [none] La aplicación de { NODE($node) } no envía nada más por ahora.
   *[other] La aplicación de { NODE($node) } envía ahora un registro cada { DURATION($every) }.
}
# en: fd6c3b8d
narration-rate-text = { $every ->
    [none] Lo que le queda por enviar espera a otro ritmo.
   *[other] Mira si las réplicas siguen el ritmo.
}
# en: 39cf957c
narration-consume = Pediste a { NODE($node) } que lea { $name }.
# en: f0510dce
narration-consume-text = { $reads_committed ->
    [true] Un consumidor read_committed solo recibe registros hasta el último offset estable.
   *[false] Solo recibe registros hasta el high watermark.
}
# en: 35e045e9
narration-commit = Pediste a { NODE($node) } que guarde su offset.
# en: b26387a6
narration-commit-text = Podrá seguir desde ahí tras un reinicio. El offset de un grupo cuenta cuando __consumer_offsets lo ha replicado.
# en: 63041fe5
narration-reset-offsets = Pediste restablecer los offsets del grupo { $group }.
# en: a0b1a449
narration-delete-group = Pediste borrar el grupo { $group }.
# en: 9e5ce1a2
narration-empty-group-text = Solo es posible mientras el grupo no tenga miembros. Los registros quedan como están.
# en: 95541036
narration-abort-by-tool = Pediste abortar una transacción desde fuera.
# en: 2e807466
narration-abort-by-tool-text = Sus registros quedan en el log. Cuando tenga un marcador de aborto, los consumidores read_committed los omitirán.
# en: 2ebc262b
narration-request = Enviaste una sola petición para { NODE($node) }.
# en: 6a33bd36
narration-request-text = No se reintenta, sea cual sea la respuesta.
# en: f3ab1ed4
narration-topic = { $done ->
    [true] Creaste el topic { $topic }.
   *[false] Pediste un topic nuevo, { $topic }.
}
# en: ce22c034
narration-topic-text = { $done ->
    [true] Los brokers se enteran por el log de metadatos, y crean sus réplicas.
   *[false] Si el controlador lo acepta, los brokers se enteran por el log de metadatos y crean sus réplicas.
}
# en: 696199b3
narration-on-fenced = También tiene réplicas en { broker-list }: un broker excluido que sigue registrado cuenta, y se
    usa cuando no hay bastantes más.
# en: fdd1af02
narration-add-partitions = { $done ->
    [true] El topic { $topic } tiene ahora { $count } particiones.
   *[false] Pediste { $count } particiones para { $topic }.
}
# en: e7072113
narration-add-partitions-text = Cada partición es un log con su propio líder. Los registros quedan donde están, pero una clave puede ir luego a otra partición.
# en: 42183c96
narration-delete-topic = { $done ->
    [true] Borraste el topic { $topic }.
   *[false] Pediste borrar el topic { $topic }.
}
# en: 4551ed6c
narration-delete-topic-text = Sus registros se van con él. Cada broker borra sus logs cuando se entera.
# en: 275e7ce2
narration-unregister = { $done ->
    [true] El controlador dio de baja al broker { $broker }.
   *[false] Pediste al controlador que dé de baja al broker { $broker }.
}
# en: ecee0249
narration-unregister-text = Sus réplicas le siguen asignadas. No puede liderar ni entrar en un ISR hasta que se reinicie.
# en: 70d92ade
narration-elect = { $unclean ->
    [true] Pediste una elección no limpia.
   *[false] Pediste el líder preferido.
}
# en: b1cdec56
narration-elect-text = { $unclean ->
    [true] Puede salir elegida una réplica de fuera del ISR. Los registros que no tenga se pierden, confirmados o no.
   *[false] La primera réplica de la asignación vuelve a liderar, si está viva y en el ISR.
}
# en: f01dbdf8
narration-elect-in-vain = Ninguna partición cambió de líder.
# en: c78e4ca6
narration-setting = { $is_default ->
    [true] { $name } en su valor por defecto
   *[false] { $name } en { $value }
}
# en: 36eedf73
narration-config = { $done ->
    [true] Fijaste { AND($settings) }
   *[false] Pediste fijar { AND($settings) }
} { $is_topic ->
    [true] para { $topic }.
   *[false] para todo el clúster.
}
# en: 5dbb7f22
narration-min-isr-text = { $holds_high_watermark ->
    [false] Con menos copias sincronizadas, se rechaza acks=all.
   *[true] Con menos copias sincronizadas, se rechaza acks=all y el high watermark no avanza. Una
        partición con menos réplicas las necesita todas.
}
# en: f93d9c6d
narration-config-text = Cada broker lo aplica cuando recibe los nuevos metadatos.
# en: ff4969ea
narration-config-controller-text = { $is_ignored ->
    [true] El controlador KRaft de esta versión de Kafka acepta el ajuste, pero lo ignora.
   *[false] Solo el controlador lee este ajuste, cuando tiene que elegir un líder.
}
# en: 784d52c9
narration-move = Pediste mover { $name } hacia { broker-list }.
# en: 47c90c4a
narration-move-several = Pediste mover { $count } particiones.
# en: 9dfcea09
narration-move-text = { $adds ->
    [true] { $removes ->
        [true] Las réplicas nuevas copian primero el log. { $waits_for_kept ->
            [true] Las antiguas se retiran cuando las nuevas y las que se conservan están en el ISR.
           *[false] Cuando están en el ISR, se retiran las antiguas.
        }
       *[false] Las réplicas nuevas copian el log, y después entran en el ISR.
    }
   *[false] { $waits_for_kept ->
        [true] No hay réplicas nuevas. La reasignación espera a que todas las que conserva estén en el ISR.
       *[false] No hay réplicas nuevas, así que no hay nada que copiar.
    }
}
# en: bc1a20b9
narration-moved = Las réplicas de { $name } están ahora en { broker-list }.
# en: 2420f9ff
narration-moved-text = El traslado terminó. La primera es el líder preferido.
# en: a97618d0
narration-not-moved = Las réplicas de { $name } ya estaban en { broker-list }.
# en: 5897eb23
narration-nothing-moved = No se trasladó nada.
# en: 7a0d00a8
narration-log-dirs-ignored = Los log_dirs del plan no están modelados: aquí cada broker tiene un solo disco.
# en: 47484e78
narration-cancel-move = Pediste cancelar el traslado de { $name }.
# en: d33b66ec
narration-cancel-several = Pediste cancelar el traslado de { $count } particiones.
# en: c1fec0f5
narration-cancel-move-text = Si hay réplicas nuevas, se retiran; la partición conserva las que tenía.
# en: 685ba007
narration-add-broker = Añadiste { NODE($node) }.
# en: 007d6da3
narration-add-broker-text = Se registra y es admitido, pero queda vacío. Kafka no le pasa ninguna réplica por su cuenta.
# en: 886b51ff
narration-add-controller-text = Copia el log de metadatos como observador, y no vota hasta que se le añada a los votantes.
# en: 9d08c3d2
narration-change-voter = { $add ->
    [true] Pediste añadir { NODE($node) } a los votantes.
   *[false] Pediste quitar { NODE($node) } de los votantes.
}
# en: f4d7885e
narration-change-voter-text = El cambio es un registro del log de metadatos. Debe copiarlo una mayoría de los nuevos votantes.
# en: 2458be60
narration-alias = Desde aquí, { $name } es { NODE($node) }.
# en: 0256853c
narration-alias-text = Es solo un nombre: nada cambia en el clúster.
# en: c0797c68
narration-followed = { $name ->
    [none] sus particiones
   *[other] { $name }
}
# en: 64d83dab
narration-hold-replica = { $held ->
    [true] { SUBJECT($node) } ya no copia { narration-followed }.
   *[false] { SUBJECT($node) } puede volver a copiar { narration-followed }.
}
# en: 882aa432
narration-hold-replica-text = { $held ->
    [true] Un seguidor al que le faltan registros durante replica.lag.time.max.ms sale del ISR.
   *[false] Un seguidor puede entrar al ISR cuando alcanza el high watermark.
}
# en: c50adfd7
narration-retention = Hiciste vencer en { NODE($node) } los registros de { $name } anteriores al offset { $below }.
# en: cc7292eb
narration-retention-text = Un broker solo borra lo que está bajo su high watermark. Los demás registros conservan sus offsets.
# en: 36fb01b7
narration-configure = Fijaste { AND($settings) } para { NODE($node) }.
# en: 84214337
narration-configure-text = Surte efecto la próxima vez que el proceso lo lea.
# en: ff1f49d1
narration-rule = { $on ->
    [true] La regla { $rule } vuelve a regir.
   *[false] Desactivaste la regla { $rule }.
}
# en: 50191bad
narration-rule-text = { $on ->
    [true] El daño hecho mientras estuvo desactivada permanece.
   *[false] Desde aquí, esto no es Kafka. Mira qué evitaba la regla.
}
# en: 700d743e
narration-no-coordinator = El grupo { $name } aún no tiene coordinador.
# en: 160c4c07
narration-no-coordinator-text = { $stored_in ->
    [none] Es el líder de una partición de __consumer_offsets, que primero hay que crear.
   *[other] Es el líder de { $stored_in }.
}
# en: 56e0ba54
narration-silent-member = { $silence ->
    [down] { SUBJECT($node) } está caído, pero aún cuenta como miembro.
    [paused] { SUBJECT($node) } está en pausa, pero aún cuenta como miembro.
    [not-polling] { SUBJECT($node) } no hace poll, pero aún cuenta como miembro.
   *[other] { SUBJECT($node) } aún cuenta como miembro.
}
# en: 4ce4a725
narration-silent-member-text = { $silence ->
    [not-polling] Nadie recibe sus particiones hasta que pase max.poll.interval.ms.
    [down] Nadie recibe sus particiones hasta que acabe su sesión.
    [paused] Nadie recibe sus particiones hasta que acabe su sesión.
   *[other] Mientras tanto, nadie recibe sus particiones.
}
# en: 4012a035
narration-rebalance = El grupo { $name } se rebalancea.
# en: 7acb430c
narration-rebalance-text = { $protocol ->
    [classic] Cada miembro cede sus particiones y vuelve a unirse.
   *[consumer] Una partición cambia de manos cuando su dueño anterior la suelta. Mientras, las demás se siguen leyendo.
}
# en: 995336d6
narration-no-member = { $joins ->
    [true] { SUBJECT($node) } pide unirse al grupo { $name }.
   *[false] { SUBJECT($node) } ya no está en el grupo { $name }.
}
# en: 52b38f7a
narration-no-member-text = El broker { $coordinator } coordina el grupo. Quien recibe una partición sigue desde su offset guardado.
# en: e1d8a61d
narration-spare-member = { SUBJECT($node) } es miembro, sin nada que leer.
# en: 6a59e0c6
narration-spare-member-text = En un grupo, cada partición tiene un dueño. Un miembro libre toma el relevo cuando otro se va.
# en: 994ee60d
narration-member-reads = { $many ->
    [true] { SUBJECT($node) } lee { COUNT($owns) } particiones para el grupo { $name }.
   *[false] { SUBJECT($node) } lee { AND($owns) } para el grupo { $name }.
}
# en: 4a35bb02
narration-member-reads-text = Su posición avanza al leer. El offset guardado la sigue con cada commit, y solo él sobrevive a una caída.
# en: 41d2dbc6
narration-readers-wait = los consumidores read_committed de { $held } esperan en su primer registro
# en: a113e873
narration-txn-stopped = { $down ->
    [true] { SUBJECT($node) } está caído.
   *[false] { SUBJECT($node) } está en pausa.
}
# en: 04223c18
narration-txn-stopped-text = { $held ->
    [none] Ninguna transacción suya bloquea a un consumidor.
   *[other] Su transacción sigue abierta hasta que venza o vuelva { NODE($node) }: { narration-readers-wait }.
}
# en: ec649598
narration-txn-exception = { SUBJECT($node) } recibió { $exception }.
# en: e2300689
narration-txn-exception-text = { $state ->
    [fatal-error] Solo un productor nuevo puede seguir.
    [abortable-error] Tiene que abortar la transacción.
   *[other] Esa llamada falló; el productor sigue.
}
# en: 073edc57
narration-txn-repeat-text = { $method }() agotó su tiempo, y hay que volver a llamarlo antes que nada.
# en: 48283f70
narration-txn-init = { SUBJECT($node) } pide un id de productor a su coordinador.
# en: 3362dbc7
narration-txn-init-text = Eso aborta lo que dejó abierto un productor anterior con su transactional.id.
# en: 315c78da
narration-txn-open = { SUBJECT($node) } tiene una transacción abierta.
# en: 3f8cfcc0
narration-txn-open-text = { $held ->
    [none] Envía registros y luego confírmalos o abórtalos juntos.
   *[other] Sus registros se copian como los demás, pero { narration-readers-wait }.
}
# en: a0e33e53
narration-txn-superseded = { $timed_out ->
    [true] El coordinador ha terminado la transacción de { NODE($node) }, que aún no lo sabe.
   *[false] El coordinador tiene una época más nueva que { NODE($node) }, que aún no lo sabe.
}
# en: b09886fd
narration-txn-superseded-text = { $timed_out ->
    [true] Agotó su tiempo (transaction.timeout.ms), y se aborta.
   *[false] Un tiempo agotado u otro productor con su transactional.id ha subido la época.
} El productor ya no puede confirmar.
# en: dcca0fc8
narration-txn-failed = La transacción de { NODE($node) } falló.
# en: 893f00ac
narration-txn-failed-text = No se puede confirmar.
# en: c103f3a7
narration-txn-ending = { SUBJECT($node) } termina su transacción.
# en: 1b8dcdd0
narration-txn-ending-text = El coordinador guarda primero la decisión. Luego hace escribir un marcador en cada partición.
# en: a9b66f75
narration-txn-committed = La transacción está confirmada.
# en: ef35239b
narration-txn-committed-text = { $held ->
    [none] Ningún consumidor está bloqueado.
   *[other] Aun así, los consumidores read_committed de { $held } siguen esperando a una transacción sin terminar.
} En cada partición donde escribió la transacción, un marcador ocupa un offset.
# en: d931a6af
narration-txn-aborted = La transacción está abortada.
# en: 9ffe4b29
narration-txn-aborted-text = Sus registros quedan en el log. Los consumidores read_committed los omiten.
# en: 84edc282
narration-txn-ready = { SUBJECT($node) } está listo.
# en: 9505516b
narration-txn-ready-text = Puede abrir una transacción.
# en: 861353a6
narration-no-majority = Los controladores no tienen mayoría.
# en: f8b95148
narration-no-majority-text = { $majority } de { $voters } deben poder comunicarse. Los brokers que lideran siguen sirviendo, pero ningún líder, ISR ni topic puede cambiar.
# en: 4fe18516
narration-controller-active = { SUBJECT($node) } está activo, en la época { $epoch }.
# en: 0c0e09db
narration-controller-active-text = { COUNT($nodes) ->
    [0] Los demás copian su log de metadatos si llegan a él.
    [1] Falta { NODE($nodes) }, y el quórum sigue.
   *[other] Faltan { NODE($nodes) }, y el quórum sigue.
} Un cambio cuenta cuando lo tienen { $majority } de { $voters } votantes.
# en: a7bf3899
narration-won = { SUBJECT($node) } ganó la época { $epoch }.
# en: 1a98e94f
narration-won-text = Pasa a activo cuando una mayoría copia el registro que lo anuncia.
# en: a1c06c29
narration-candidate = { SUBJECT($node) } pide votos en la época { $epoch }.
# en: 93eb791b
narration-candidate-text = Necesita { $majority }, contando el suyo. Nadie vota por un log más atrasado que el propio.
# en: d2675381
narration-prospective = { SUBJECT($node) } pregunta si los demás votarían por él.
# en: f4470bcf
narration-prospective-text = Este prevoto aún no cambia nada. Un votante que aún tiene noticias de su líder lo rechaza.
# en: 97ea6112
narration-no-commit = Ningún controlador puede confirmar aún un cambio.
# en: 12da67e0
narration-no-commit-text = Los votantes que no saben de un líder eligen otro. Mientras, los brokers siguen sirviendo.
# en: 289979c8
narration-process-halted = { SUBJECT($node) } se ha parado en seco.
# en: 11b253fd
narration-process-halted-why = Terminó por sí mismo: { halt-cause }.
# en: 703d81d0
narration-min-isr-not-per-broker = Defínelo para un topic, o para todo el clúster con --entity-default.
# en: 859f8066
narration-only-controller-down = El único controlador está caído.
# en: d0aac6eb
narration-only-controller-down-text = Los brokers que lideran siguen atendiendo, pero ningún líder, ISR ni topic puede cambiar.
# en: 5766f8ca
narration-controller-active-again = { SUBJECT($node) } vuelve a estar activo.
# en: 42356909
narration-only-controller-text = Es el único votante, así que confirma cada cambio por sí solo.
