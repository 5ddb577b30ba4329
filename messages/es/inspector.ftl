# en: 0ffc2538
value-yes-no = { $value ->
    [true] sí
   *[false] no
}
# en: f454c319
value-duration = { DURATION($micros) }
# en: 6cabc8e1
value-ago = hace { DURATION($micros) }
# en: efbe04fe
value-in = en { DURATION($micros) }
# en: 1fea6329
value-nothing = nada
# en: d89d8bdf
means-simulated-time = Tiempo simulado.
# en: fac1135d
inspect-process = { CAPITAL_NODE($node) }
# en: b1131ce0
inspect-leads-nothing = El broker { $broker } no lidera nada.
# en: 77694368
inspect-leads = El broker { $broker } lidera { inspect-partition-list }.
# en: 87023610
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { $names }
       *[other] { $names } y { $partitions } más
    }
}
# en: 0495b7ad
inspect-does-not-lead = { $more ->
    [0] No lidera { JOIN($others, separator: "; ") }.
   *[other] No lidera { JOIN($others, separator: "; ") } ni { $more } más.
}
# en: 10ca423e
inspect-led-by = { $leader ->
    [none] { $partition }, que nadie lidera
   *[other] { $partition }, que lidera el broker { $leader }
}
# en: caf7d85c
inspect-no-replica = No tiene réplica de { inspect-partition-list }.
# en: b3ba4254
inspect-stale-leader = Aún cree que lidera { $partition }: no ha recibido los nuevos metadatos.
# en: ce570048
means-starting = Arrancó, pero el controlador aún no lo ha admitido, así que no sirve nada.
# en: fabf1a98
means-running = Está en marcha, y el controlador recibe sus latidos.
# en: 9516a1f3
means-fenced = Está en marcha, pero el controlador lo excluyó, así que no lidera nada. Puede que no lo sepa.
# en: bb8629f8
means-stopping = Está en apagado controlado: el controlador mueve antes sus liderazgos.
# en: 56e14306
means-paused = El proceso está en pausa. Conserva memoria y conexiones, y no se avisa a nadie.
# en: f3037e80
means-down = El proceso no está en marcha. Arrancará con lo que haya en su disco.
# en: 58bc404e
means-is-fenced = Si el controlador lo ha excluido. Un broker excluido no puede liderar ni entrar en un ISR.
# en: e06da6a8
value-session-ends = acaba en { DURATION($micros) }
# en: f2abd9c7
value-session-ended = terminada
# en: 4f72ddde
value-no-session = sin sesión
# en: 290da969
means-session = Cuándo lo excluye el controlador si no llega un latido: por defecto, 9 s después del último.
# en: 90dc7981
means-not-registered = No está registrado en el controlador.
# en: 44b395be
means-no-session = Está registrado, y excluido. Su próximo latido inicia otra sesión.
# en: c7169783
means-no-controller = Está registrado, pero no hay controlador activo: no corre ninguna sesión ni se excluye a nadie.
# en: 1b010e0c
means-broker-epoch = Se asigna al registrarse. Sube cada vez que el broker se registra.
# en: 0baf3a3d
label-metadata-offset = offset de metadatos
# en: 6a9cb990
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset }, { $behind } por detrás
}
# en: 9f2ee6b6
means-metadata-offset = Hasta dónde aplicó el log de metadatos. Mientras va atrasado, actúa con metadatos obsoletos.
# en: 377fbc95
means-rack = Su rack, que se usa para distribuir réplicas.
# en: 10941c12
label-slow-disk = disco lento
# en: 602794e4
value-slow-disk = +{ DURATION($micros) }
# en: af672d11
means-slow-disk = Latencia extra en cada escritura.
# en: 20522c85
inspect-lone-controller = { $active ->
    [true] Es el controlador activo. Eso no lo hace líder de particiones: esos son brokers, y los registros nunca pasan por él.
   *[false] Está caído, y no hay otro. Los líderes siguen sirviendo, pero ningún líder, ISR ni topic cambia hasta que vuelva a arrancar.
}
# en: eb70aa1f
means-controller-running = Está en marcha y responde a los brokers.
# en: 851587ef
means-controller-paused = Está en pausa, así que no se excluyen brokers ni se eligen líderes. Los líderes siguen sin él.
# en: e9e616b2
means-controller-down = Está caído, así que no se excluyen brokers ni se eligen líderes. Los líderes siguen sin él.
# en: 1a615054
means-voter-state = El estado de su proceso.
# en: da5e95a3
means-active = El controlador activo decide altas, exclusiones, elecciones y cambios de ISR.
# en: 7b449789
means-metadata-log-end = Dónde acaba su log de metadatos. Los brokers copian de él ese log.
# en: 3471a119
inspect-quorum = El quórum necesita { $majority } de sus { $voters } votantes para elegir o confirmar. Los registros de los productores nunca pasan por él.
# en: 38b5e7f2
inspect-combined = Comparte proceso con el broker { $broker }: lo que detiene a uno detiene a ambos.
# en: 88154985
means-quorum-role = { $role ->
    [leader] Escribe el log de metadatos. Un cambio cuenta cuando lo tiene una mayoría.
    [follower] Copia el log de metadatos del líder, listo para relevarlo.
    [observer] Copia el log de metadatos, pero no vota ni cuenta para la mayoría.
    [prospective] Pregunta si los demás votarían por él, antes de subir la época.
    [candidate] Subió la época, votó por sí mismo y pide votos.
    [resigned] Renunció como líder, y no escribe nada.
   *[unattached] No conoce líder. Espera a uno, o a que venza su plazo de elección.
}
# en: 608d6004
means-quorum-epoch = Sube con cada elección en el quórum. Cada época tiene como mucho un líder.
# en: 4f404be6
means-vote = Su voto en esa elección. Se guarda en disco.
# en: df6a0428
means-quorum-log-end = Dónde acaba su log de metadatos. Un quórum ocioso añade registros vacíos, que el escenario omite.
# en: 5be1c2d5
means-quorum-high-watermark = Por lo que sabe, una mayoría de los votantes tiene todos los registros anteriores a este offset.
# en: b0493735
inspect-metadata-changes = Últimos cambios en su log de metadatos
# en: 2bee8eb1
label-offsets = { OFFSETS($offset, $records) }
# en: 6d0b7723
value-epoch = época { $epoch }
# en: 809614e0
means-change-elected = { CAPITAL_NODE($subject) } lidera el quórum.
# en: ebf8bc7e
means-change-voters = Los votantes son { $subject }.
# en: 963701cc
means-change-registered = { CAPITAL_NODE($subject) } se registra.
# en: 5f034f36
means-change-unregistered = { CAPITAL_NODE($subject) } se da de baja.
# en: ed0deda4
means-change-disks = { CAPITAL_NODE($subject) } tiene un directorio de logs que ha fallado.
# en: d46081f0
means-change-fenced = { CAPITAL_NODE($subject) } queda excluido.
# en: 5e30b94d
means-change-unfenced = { CAPITAL_NODE($subject) } queda readmitido.
# en: 8a62cb92
means-change-stopping = { CAPITAL_NODE($subject) } está en apagado controlado.
# en: 1e50b40a
means-change-topic = Se crea el topic { $subject }.
# en: 70bdee77
means-change-deleted = Se borra el topic { $subject }.
# en: b42fe43a
means-change-leader = El líder de una partición es { NODE($subject) }.
# en: 5af7c589
means-change-isr = El ISR de una partición es { $subject }.
# en: d3151ad0
means-change-replicas = Se asignan las réplicas de { $subject }.
# en: 8452ab08
means-change-config = Cambia un ajuste.
# en: cb8c2710
means-change-producer-ids = { CAPITAL_NODE($subject) } recibe un bloque de ids de productor.
# en: 5b66ae1f
inspect-partition = { $leader ->
    [none] No tiene líder, así que está offline. No admite escrituras ni lecturas.
   *[other] La lidera el broker { $leader }. Son los metadatos del controlador; un broker puede enterarse más tarde.
}
# en: 0c82a8d4
means-leader = La única réplica que acepta escrituras.
# en: 9e7b483f
means-leader-epoch = Sube con cada cambio de líder. Las épocas anteriores se rechazan.
# en: f55d3d3f
means-partition-epoch = Sube con cada cambio en los metadatos de la partición. Una propuesta para una anterior se rechaza.
# en: a4d17479
means-replicas = La asignación. El primero, el broker { $preferred }, es el líder preferido.
# en: 9b8b6d43
means-isr = Réplicas sincronizadas: acks=all las espera, y el próximo líder es una de ellas.
# en: f061d603
means-elr = Réplicas elegibles: fuera del ISR, pero se sabe que tienen todos los registros confirmados.
# en: d0db1190
means-last-known-elr = El broker que lideraba cuando la partición perdió a su último líder.
# en: 5cd220c3
value-capped-min-isr = { $configured }, que cuenta como { $effective }: la partición no tiene más réplicas
# en: a055131d
means-min-isr = Con menos en el ISR, acks=all se rechaza y el high watermark no puede avanzar (desde Kafka 3.7).
# en: 93657087
means-under-min-isr = El ISR tiene { n-members }: acks=all se rechaza y el high watermark no puede avanzar (desde Kafka 3.7).
# en: da95eec0
inspect-replica-title = { $partition } en el broker { $broker }
# en: 32cfa8a1
inspect-replica-leads = El broker { $broker } lidera esta partición en la época { $epoch }.
# en: 409d655b
inspect-replica-follows = { $leader ->
    [none] Nadie lidera esta partición.
   *[other] No es el líder: lo es el broker { $leader }, en la época { $epoch }.
}
# en: d75455a3
inspect-replica-stale-leader = Aún cree que lidera.
# en: 941fc6fa
means-role-leader = Su rol según los metadatos de este broker: acepta escrituras.
# en: 716c550b
means-role-follower = Su rol según los metadatos de este broker: copia del líder.
# en: 5390e2b2
means-role-offline = Su proceso está caído, su directorio de logs ha fallado, o aún no creó la réplica. El log mostrado es el que hay en su disco.
# en: a1b31244
means-replica-epoch = La época de líder según los metadatos de este broker.
# en: 8ab7bdd8
means-in-isr = Está en el ISR.
# en: 84ab761e
means-out-of-isr = No está en el ISR: acks=all no la espera.
# en: 74ccc7d1
means-joining-isr = El líder pidió al controlador añadirla, y ya cuenta con ella.
# en: 931e567d
means-leaving-isr = El líder pidió al controlador sacarla, y cuenta con ella hasta que se acepte.
# en: db37dffa
value-member = miembro
# en: 8a5c1185
means-in-elr = Tiene todos los registros confirmados, y puede liderar si nadie del ISR puede.
# en: 90b8c6b5
means-preferred = Es la primera de la asignación.
# en: 69088f82
means-log-start-offset = El primer offset que sigue en su log.
# en: 826a233e
means-log-end-offset = El offset que recibirá su próximo registro.
# en: 81769fe1
means-high-watermark = Según lo conoce esta réplica. A un seguidor le llega con la próxima respuesta a un fetch.
# en: 788d2029
means-last-stable-offset = Donde paran los consumidores read_committed.
# en: cebb6477
means-recovery-point = Todo lo anterior está volcado a disco. acks espera a la replicación, no al volcado.
# en: 3a6d0f30
label-leader-knows = logEndOffset según el líder
# en: 1d52fc92
value-not-heard = aún sin fetch
# en: eeb76086
means-leader-knows = Su posición según la conoce el líder: el offset de su último fetch.
# en: 1725d8b5
means-caught-up = Cuándo la vio ponerse al día el líder por última vez. Tras replica.lag.time.max.ms sale del ISR.
# en: 3a664db4
value-epochs = { COUNT($epochs) ->
    [0] vacío
   *[other] { $epochs }
}
# en: 638fbf47
value-epoch-start = { $epoch } desde { $offset }
# en: 6c501af7
means-epoch-checkpoint = Dónde empieza cada época de líder en este log. Las réplicas comparan así sus logs.
# en: a78488ef
inspect-record-title = { CAPITALIZE($record) } de { $partition }
# en: f2f15e53
inspect-record = { $committed ->
    [none] La copia del broker { $broker }, cuyo proceso está caído.
    [true] La copia del broker { $broker }. Está bajo el high watermark que conoce esta réplica, { $high_watermark }: confirmado.
   *[false] La copia del broker { $broker }. No está bajo el high watermark que conoce esta réplica, { $high_watermark }.
}
# en: 1ba41d0b
inspect-in-open-transaction = Está en una transacción abierta.
# en: 55913f8b
inspect-in-committed-transaction = Está en una transacción confirmada.
# en: f8f90a25
inspect-in-aborted-transaction = Está en una transacción abortada.
# en: bb3f8a66
inspect-commit-marker = Es un marcador de commit.
# en: 0315457e
inspect-abort-marker = Es un marcador de aborto.
# en: 5d8b2ae9
means-offset = Lo asigna el líder, y es igual en todas las réplicas.
# en: acb95e73
means-record-epoch = La época del líder que lo añadió.
# en: 7d74b455
means-key = Los registros con la misma clave van a la misma partición.
# en: db528bed
means-value = El contenido del registro.
# en: c2f3b9be
label-header = cabecera { $key }
# en: 03e7aa52
means-header = Se guarda junto al valor. Los brokers no la leen.
# en: e249661f
value-timestamp = { $millis } ms
# en: eba0c7d6
means-timestamp = Cuándo lo creó el productor, desde el inicio de la historia.
# en: 09634123
means-flushed = Si está en el disco de este broker, o solo en la caché de páginas.
# en: cc47c40c
value-sender = { $producer }, registro { $n }
# en: 792eb2a8
means-sender = Quién lo envió. El log no guarda este dato.
# en: 1c0fc7e3
inspect-request-title = Petición { $api }
# en: 6d9f8c0c
inspect-response-title = Respuesta { $api }
# en: ca393e27
inspect-route = Desde { NODE($from) } hacia { NODE($to) }.
# en: 8007864c
label-sent-at = enviado a los
# en: d0c86f77
value-clock = { CLOCK($time) } s
# en: e320748b
label-arrives = llega
# en: d2a29b61
value-held = retenido
# en: 2fc65d98
means-held = Retenido justo antes de entregarse, hasta que lo sueltes.
# en: f8292ae6
inspect-parked-title = { $api } en espera en el broker { $broker }
# en: bbd067b3
inspect-parked-produce = Lo envió { NODE($from) }. Los registros están escritos; la respuesta espera a que los tengan todas las réplicas sincronizadas.
# en: e0644bf9
inspect-parked-fetch = Lo envió { NODE($from) }. El fetch de un seguidor espera registros. El líder ya conoce su posición.
# en: 78aad50a
inspect-parked-consumer-fetch = Lo envió { NODE($from) }. El fetch de un consumidor espera registros que pueda leer.
# en: 3c15352d
label-waiting-for = ha esperado
# en: b301afd7
label-ends-in = acaba en
# en: 952a8905
means-produce-timeout = Entonces la respuesta es REQUEST_TIMED_OUT. Los registros quedan en el log.
# en: d77ea8d1
means-fetch-timeout = Entonces la respuesta sale con lo que haya.
# en: 042b47d7
label-required-offset = offset requerido
# en: 005ea495
means-required-offset = El high watermark debe alcanzarlo.
# en: 60842f61
means-awaited-offset = Espera un registro en este offset.
# en: 6ca44eb4
inspect-connections-title = Conexiones con { NODE($from) }
# en: 985064b7
inspect-connection-title = { $from } y { NODE($to) }
# en: 3f2491f4
inspect-connection = { $faults ->
    [0] Los mensajes pasan con normalidad.
   *[other] Fallos de red vigentes:
}
# en: 1b0e757c
means-link-cut = No pasa nada por ella, y no se avisa a nadie.
# en: f6bb13af
means-link-held = Los mensajes se retienen justo antes de entregarse.
# en: 01bc39e9
means-link-slow = Cada mensaje tarda más.
# en: d36d0378
inspect-producer = Un productor Java. Agrupa los registros en lotes y reintenta las peticiones fallidas.
# en: c6f1ebbe
inspect-librdkafka-producer = Un productor de librdkafka. Agrupa los registros en lotes y reintenta las peticiones fallidas. Solo es idempotente si se le pide, y entonces se detiene para siempre si un líder perdió sus últimos registros con ack.
# en: 1336d88a
means-acks = { $acks ->
    [0] No espera respuesta y nunca sabe qué fue de sus registros.
    [1] El líder responde cuando los ha escrito él.
   *[all] El líder responde cuando los tienen todas las réplicas sincronizadas.
}
# en: 66923928
label-sent = enviados
# en: d7ff4d32
means-sent = Entregados a send() hasta ahora.
# en: 8c1a14a4
label-acknowledged = con ack
# en: df64f574
means-acknowledged = Registros que han recibido el ack de un broker.
# en: 846ef972
label-failed = fallidos
# en: 2bd00fde
means-failed = Recibió un error, o venció delivery.timeout.ms. Aun así, algunos pueden estar guardados.
# en: 3f64f43c
label-in-accumulator = en el acumulador
# en: 2cc1f7bd
means-in-accumulator = Esperan a enviarse: linger.ms, metadatos o la pausa entre reintentos.
# en: 60e7a4e5
label-in-flight = en vuelo
# en: 8c975669
means-in-flight = Enviados, aún sin respuesta.
# en: 0764d081
inspect-transaction = Su transacción
# en: ccf13185
means-transactional-id = Un productor nuevo con este id excluye al anterior.
# en: 9a3e05aa
means-producer-state = El estado del propio productor.
# en: 8bd3d5f0
means-exception = La excepción que lanzó su última llamada transaccional.
# en: bb93d098
inspect-at-coordinator = En su coordinador, el broker { $broker }
# en: 66fb5b3e
means-transaction-state = Se guarda en { $partition }.
# en: c1e7b8cc
means-producer-id = Identifica al productor en los lotes que escribe.
# en: 0b584b9a
means-producer-epoch = Los lotes con una época de productor anterior se rechazan.
# en: b3b0e16e
means-transaction-partitions = Cada una recibe un marcador al terminar la transacción.
# en: 3dae84f9
inspect-consumer = Un consumidor Java. Solo lee bajo el high watermark. Leer un registro no le añade una réplica.
# en: aa20d47a
means-isolation = { $isolation ->
    [read_committed] Lee hasta el último offset estable.
   *[read_uncommitted] Lee hasta el high watermark, incluidas transacciones que aún pueden abortarse.
}
# en: bafe8db6
means-position = El próximo offset que leerá.
# en: ac305787
label-saved = guardado
# en: e9e3e80d
means-saved = El offset desde el que seguiría tras un reinicio.
# en: 2ad11b82
means-records-lag = { $isolation ->
    [read_committed] El último offset estable de su última respuesta menos su posición: no es lag de replicación.
   *[read_uncommitted] El high watermark de su última respuesta menos su posición: no es lag de replicación.
}
# en: 7cd47f3c
inspect-group-title = Grupo { $group }
# en: f401115d
inspect-group = Sus miembros se reparten las particiones. Sus offsets son registros de una partición replicada, como cualquier otro.
# en: cb526b0b
means-group-state = { $state ->
    [Empty] No tiene miembros. Sus offsets se conservan, y pueden restablecerse.
    [Stable] Cada miembro tiene sus particiones.
    [PreparingRebalance] El coordinador espera a que todos los miembros vuelvan a unirse.
    [CompletingRebalance] Los miembros esperan a que el líder del grupo calcule la asignación.
    [Assigning] El coordinador aún debe calcular la nueva asignación.
    [Reconciling] Algunas particiones están cambiando de miembro. Mientras, las demás se siguen leyendo.
   *[none] Ningún coordinador conoce el grupo en este momento.
}
# en: cf960526
means-group-protocol = { $protocol ->
    [classic] Un miembro asigna las particiones.
   *[consumer] El coordinador asigna las particiones.
}
# en: 8742ae85
means-group-epoch = Sube con cada rebalanceo.
# en: 4667f1b9
label-stored-in = guardado en
# en: caa6dce5
value-nowhere-yet = aún en ninguna parte
# en: d99f1b70
means-stored-in = La elige el hash del nombre del grupo.
# en: 9172d18e
means-coordinator = { $loading ->
    [true] Aún está cargando esa partición.
   *[false] El líder de esa partición.
}
# en: be1fc98e
label-owner = dueño
# en: 0d7b0b40
value-nobody = nadie
# en: e5fa70fe
means-owner = El miembro al que la asignó el coordinador.
# en: 5cb7dd3d
means-current-offset = El offset confirmado del grupo, desde el que sigue el próximo dueño.
# en: 7e4a035d
label-pending = pendiente
# en: d528ce59
means-pending = Un offset que solo se guarda si su transacción se confirma.
# en: 815ff2cb
means-group-lag = El high watermark menos el offset guardado. Cuentan los marcadores y los registros abortados.
