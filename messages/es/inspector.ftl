# en: 0ffc2538
value-yes-no = { $value ->
    [true] sí
   *[false] no
}
# en: f454c319
value-duration = { DURATION($micros) }
# en: e4a0bfe5
value-ago = hace { DURATION($micros) }
# en: dbfecac5
value-in = en { DURATION($micros) }
# en: 1fea6329
value-nothing = nada
# en: d89d8bdf
means-simulated-time = Tiempo simulado.
# en: 96afc0ca
inspect-process = { SUBJECT($node) }
# en: a152aa46
inspect-leads-nothing = El broker { $broker } no lidera nada.
# en: d193c567
inspect-leads = El broker { $broker } lidera { inspect-partition-list }.
# en: e15394b9
inspect-partition-list = { COUNT($names) ->
    [0] { n-partitions }
   *[other] { $partitions ->
        [0] { $names }
       *[other] { $names } y { $partitions } más
    }
}
# en: bf4b9558
inspect-does-not-lead = { $more ->
    [0] No lidera { JOIN($others, separator: "; ") }.
   *[other] No lidera { JOIN($others, separator: "; ") } ni { $more } más.
}
# en: 86d379df
inspect-led-by = { $leader ->
    [none] { $partition }, que nadie lidera
   *[other] { $partition }, que lidera el broker { $leader }
}
# en: caf7d85c
inspect-no-replica = No tiene réplica de { inspect-partition-list }.
# en: bf2f35db
inspect-stale-leader = Aún cree que lidera { $partition }: no ha recibido los nuevos metadatos.
# en: e104d9fe
means-starting = Arrancó, pero el controlador aún no lo ha admitido, así que no sirve nada.
# en: 6e085197
means-running = Está en marcha, y el controlador recibe sus latidos.
# en: 9dc7a96b
means-fenced = Está en marcha, pero el controlador lo excluyó, así que no lidera nada. Puede que no lo sepa.
# en: d85edfc8
means-stopping = Está en apagado controlado: el controlador mueve antes sus liderazgos.
# en: 3c1b4512
means-paused = El proceso está en pausa. Conserva memoria y conexiones, y no se avisa a nadie.
# en: e27a37a2
means-down = El proceso no está en marcha. Arrancará con lo que haya en su disco.
# en: 13536607
means-is-fenced = Si el controlador lo ha excluido. Un broker excluido no puede liderar ni entrar en un ISR.
# en: 82ebd12a
value-session-ends = acaba en { DURATION($micros) }
# en: be35a2ee
value-session-ended = terminada
# en: 4f72ddde
value-no-session = sin sesión
# en: 48a499ca
means-session = Cuándo lo excluye el controlador si no llega un latido: por defecto, 9 s después del último.
# en: 8ec6e841
means-not-registered = No está registrado en el controlador.
# en: 7043b808
means-no-session = Está registrado, y excluido. Su próximo latido inicia otra sesión.
# en: 5d7a9b69
means-no-controller = Está registrado, pero no hay controlador activo: no corre ninguna sesión ni se excluye a nadie.
# en: 2239ba32
means-broker-epoch = Se asigna al registrarse. Sube cada vez que el broker se registra.
# en: 0baf3a3d
label-metadata-offset = offset de metadatos
# en: ae4cd0fa
value-metadata-offset = { $behind ->
    [0] { $offset }
   *[other] { $offset }, { $behind } por detrás
}
# en: 615c970d
means-metadata-offset = Hasta dónde aplicó el log de metadatos. Mientras va atrasado, actúa con metadatos obsoletos.
# en: 2f58bfb5
means-rack = Su rack, que se usa para distribuir réplicas.
# en: 10941c12
label-slow-disk = disco lento
# en: 602794e4
value-slow-disk = +{ DURATION($micros) }
# en: af672d11
means-slow-disk = Latencia extra en cada escritura.
# en: 1c4fdc27
inspect-lone-controller = { $active ->
    [true] Es el controlador activo. Eso no lo hace líder de particiones: esos son brokers, y los registros nunca pasan por él.
   *[false] Está caído, y no hay otro. Los líderes siguen sirviendo, pero ningún líder, ISR ni topic cambia hasta que vuelva a arrancar.
}
# en: ba7aeb4e
means-controller-running = Está en marcha y responde a los brokers.
# en: 3458afc6
means-controller-paused = Está en pausa, así que no se excluyen brokers ni se eligen líderes. Los líderes siguen sin él.
# en: e61027d5
means-controller-down = Está caído, así que no se excluyen brokers ni se eligen líderes. Los líderes siguen sin él.
# en: 38b4becf
means-voter-state = El estado de su proceso.
# en: 46dac2f9
means-active = El controlador activo decide altas, exclusiones, elecciones y cambios de ISR.
# en: 16ecceb7
means-metadata-log-end = Dónde acaba su log de metadatos. Los brokers copian de él ese log.
# en: c6f95ef5
inspect-quorum = El quórum necesita { $majority } de sus { $voters } votantes para elegir o confirmar. Los registros de los productores nunca pasan por él.
# en: ebe55563
inspect-combined = Comparte proceso con el broker { $broker }: lo que detiene a uno detiene a ambos.
# en: 75cfc2d8
means-quorum-role = { $role ->
    [leader] Escribe el log de metadatos. Un cambio cuenta cuando lo tiene una mayoría.
    [follower] Copia el log de metadatos del líder, listo para relevarlo.
    [observer] Copia el log de metadatos, pero no vota ni cuenta para la mayoría.
    [prospective] Pregunta si los demás votarían por él, antes de subir la época.
    [candidate] Subió la época, votó por sí mismo y pide votos.
    [resigned] Renunció como líder, y no escribe nada.
   *[unattached] No conoce líder. Espera a uno, o a que venza su plazo de elección.
}
# en: 326ddf2a
means-quorum-epoch = Sube con cada elección en el quórum. Cada época tiene como mucho un líder.
# en: b903185c
means-vote = Su voto en esa elección. Se guarda en disco.
# en: bc87710f
means-quorum-log-end = Dónde acaba su log de metadatos. Un quórum ocioso añade registros vacíos, que el escenario omite.
# en: 90a969b8
means-quorum-high-watermark = Por lo que sabe, una mayoría de los votantes tiene todos los registros anteriores a este offset.
# en: 231fc360
inspect-metadata-changes = Últimos cambios en su log de metadatos
# en: 2bee8eb1
label-offsets = { OFFSETS($offset, $records) }
# en: 6d0b7723
value-epoch = época { $epoch }
# en: d4b80c44
means-change-elected = { SUBJECT($subject) } lidera el quórum.
# en: a9958126
means-change-voters = Los votantes son { $subject }.
# en: 36630e30
means-change-registered = { SUBJECT($subject) } se registra.
# en: bc6aa8bd
means-change-unregistered = { SUBJECT($subject) } se da de baja.
# en: ecfa46d4
means-change-disks = { SUBJECT($subject) } tiene un directorio de logs que ha fallado.
# en: 04052de0
means-change-fenced = { SUBJECT($subject) } queda excluido.
# en: 310afb17
means-change-unfenced = { SUBJECT($subject) } queda readmitido.
# en: 5e296f95
means-change-stopping = { SUBJECT($subject) } está en apagado controlado.
# en: e6ba650c
means-change-topic = Se crea el topic { $subject }.
# en: 0f84d589
means-change-deleted = Se borra el topic { $subject }.
# en: b8e0496a
means-change-leader = El líder de una partición es { NODE($subject) }.
# en: 87f1da61
means-change-isr = El ISR de una partición es { $subject }.
# en: 4e5790a8
means-change-replicas = Se asignan las réplicas de { $subject }.
# en: 474f1fd9
means-change-config = Cambia un ajuste.
# en: 2ebc3710
means-change-producer-ids = { SUBJECT($subject) } recibe un bloque de ids de productor.
# en: 99505ba7
inspect-partition = { $leader ->
    [none] No tiene líder, así que está offline. No admite escrituras ni lecturas.
   *[other] La lidera el broker { $leader }. Son los metadatos del controlador; un broker puede enterarse más tarde.
}
# en: 3520c0fb
means-leader = La única réplica que acepta escrituras.
# en: fa8b9372
means-leader-epoch = Sube con cada cambio de líder. Las épocas anteriores se rechazan.
# en: b5a8c861
means-partition-epoch = Sube con cada cambio en los metadatos de la partición. Una propuesta para una anterior se rechaza.
# en: 0c6f5673
means-replicas = La asignación. El primero, el broker { $preferred }, es el líder preferido.
# en: dd9df7f3
means-isr = Réplicas sincronizadas: acks=all las espera, y el próximo líder es una de ellas.
# en: 0fa96394
means-elr = Réplicas elegibles: fuera del ISR, pero se confía en que tengan todos los registros confirmados.
# en: 72cdf46c
means-last-known-elr = El broker que lideraba cuando la partición perdió a su último líder.
# en: 07712add
value-capped-min-isr = { $configured }, que cuenta como { $effective }: la partición no tiene más réplicas
# en: 9e748908
means-min-isr = Con menos en el ISR, acks=all se rechaza y el high watermark no puede avanzar (desde Kafka 3.7).
# en: 8b21aa8e
means-under-min-isr = El ISR tiene { n-members }: acks=all se rechaza y el high watermark no puede avanzar (desde Kafka 3.7).
# en: da95eec0
inspect-replica-title = { $partition } en el broker { $broker }
# en: 9a65a41c
inspect-replica-leads = El broker { $broker } lidera esta partición en la época { $epoch }.
# en: 07893101
inspect-replica-follows = { $leader ->
    [none] Nadie lidera esta partición.
   *[other] No es el líder: lo es el broker { $leader }, en la época { $epoch }.
}
# en: 4af32e9b
inspect-replica-stale-leader = Aún cree que lidera.
# en: e0a4b3d5
means-role-leader = Su rol según los metadatos de este broker: acepta escrituras.
# en: 616dc8df
means-role-follower = Su rol según los metadatos de este broker: copia del líder.
# en: 0e146cd0
means-role-offline = Su proceso está caído, su directorio de logs ha fallado, o aún no creó la réplica. El log mostrado es el que hay en su disco.
# en: a1b31244
means-replica-epoch = La época de líder según los metadatos de este broker.
# en: cf8e771f
means-in-isr = Está en el ISR.
# en: e0f0a8c3
means-out-of-isr = No está en el ISR: acks=all no la espera.
# en: 769d01e4
means-joining-isr = El líder pidió al controlador añadirla, y ya cuenta con ella.
# en: 6d925e72
means-leaving-isr = El líder pidió al controlador sacarla, y cuenta con ella hasta que se acepte.
# en: db37dffa
value-member = miembro
# en: 639ee3d0
means-in-elr = Tiene todos los registros confirmados, y puede liderar si nadie del ISR puede.
# en: 0d1e37d7
means-preferred = Es la primera de la asignación.
# en: 6c4f6c13
means-log-start-offset = El primer offset que sigue en su log.
# en: 9fda206a
means-log-end-offset = El offset que recibirá su próximo registro.
# en: 8c1f1fbe
means-high-watermark = Según lo conoce esta réplica. A un seguidor le llega con la próxima respuesta a un fetch.
# en: 8bf210ec
means-last-stable-offset = Donde paran los consumidores read_committed.
# en: 2e5f98fb
means-recovery-point = Todo lo anterior está volcado a disco. acks espera a la replicación, no al volcado.
# en: 3a6d0f30
label-leader-knows = logEndOffset según el líder
# en: 1d52fc92
value-not-heard = aún sin fetch
# en: 384e006e
means-leader-knows = Su posición según la conoce el líder: el offset de su último fetch.
# en: 2ae6cb00
means-caught-up = Cuándo la vio ponerse al día el líder por última vez. Tras replica.lag.time.max.ms sale del ISR.
# en: 3a664db4
value-epochs = { COUNT($epochs) ->
    [0] vacío
   *[other] { $epochs }
}
# en: a977fcde
value-epoch-start = { $epoch } desde { $offset }
# en: 5ef98886
means-epoch-checkpoint = Dónde empieza cada época de líder en este log. Las réplicas comparan así sus logs.
# en: 8e42261a
inspect-record-title = { CAPITALIZE($record) } de { $partition }
# en: e6dcff4a
inspect-record = { $committed ->
    [none] La copia del broker { $broker }, cuyo proceso está caído.
    [true] La copia del broker { $broker }. Está bajo el high watermark que conoce esta réplica, { $high_watermark }: confirmado.
   *[false] La copia del broker { $broker }. No está bajo el high watermark que conoce esta réplica, { $high_watermark }.
}
# en: 1cb288e1
inspect-in-open-transaction = Está en una transacción abierta.
# en: 23c038fe
inspect-in-committed-transaction = Está en una transacción confirmada.
# en: 5a27b3d0
inspect-in-aborted-transaction = Está en una transacción abortada.
# en: 05646fec
inspect-commit-marker = Es un marcador de commit.
# en: 7e3cdb7f
inspect-abort-marker = Es un marcador de aborto.
# en: 5d8b2ae9
means-offset = Lo asigna el líder, y es igual en todas las réplicas.
# en: 02bec457
means-record-epoch = La época del líder que lo añadió.
# en: 7d74b455
means-key = Los registros con la misma clave van a la misma partición.
# en: db528bed
means-value = El contenido del registro.
# en: c2f3b9be
label-header = cabecera { $key }
# en: 8342e9ac
means-header = Se guarda junto al valor. Los brokers no la leen.
# en: e249661f
value-timestamp = { $millis } ms
# en: 3ac0d725
means-timestamp = Cuándo lo creó el productor, desde el inicio de la historia.
# en: 6217798b
means-flushed = Si está en el disco de este broker, o solo en la caché de páginas.
# en: cc47c40c
value-sender = { $producer }, registro { $n }
# en: f378fb90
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
# en: 193cd297
inspect-parked-produce = Lo envió { NODE($from) }. Los registros están escritos; la respuesta espera a que los tengan todas las réplicas sincronizadas.
# en: 155cf5e7
inspect-parked-fetch = Lo envió { NODE($from) }. El fetch de un seguidor espera registros. El líder ya conoce su posición.
# en: 0a8c5090
inspect-parked-consumer-fetch = Lo envió { NODE($from) }. El fetch de un consumidor espera registros que pueda leer.
# en: 4555f17a
label-waiting-for = ha esperado
# en: b15698c1
label-ends-in = acaba en
# en: ed935f33
means-produce-timeout = Entonces la respuesta es REQUEST_TIMED_OUT. Los registros quedan en el log.
# en: d4c18aea
means-fetch-timeout = Entonces la respuesta sale con lo que haya.
# en: 042b47d7
label-required-offset = offset requerido
# en: 41eb3c73
means-required-offset = El high watermark debe alcanzarlo.
# en: cb5d2ccf
means-awaited-offset = Espera un registro en este offset.
# en: 265ecab2
inspect-connections-title = Conexiones con { NODE($from) }
# en: e0d772df
inspect-connection-title = { SUBJECT($from) } y { NODE($to) }
# en: 1ee09147
inspect-connection = { $faults ->
    [0] Los mensajes pasan con normalidad.
   *[other] Fallos de red vigentes:
}
# en: ccb511fe
means-link-cut = No pasa nada por ella, y no se avisa a nadie.
# en: f6bb13af
means-link-held = Los mensajes se retienen justo antes de entregarse.
# en: 298dadd6
means-link-slow = Cada mensaje tarda más.
# en: d36d0378
inspect-producer = Un productor Java. Agrupa los registros en lotes y reintenta las peticiones fallidas.
# en: a46f6910
inspect-librdkafka-producer = Un productor de librdkafka. Agrupa los registros en lotes y reintenta las peticiones fallidas. Solo es idempotente si se le pide, y entonces se detiene para siempre si un líder perdió sus últimos registros con ack.
# en: d2fa065e
means-acks = { $acks ->
    [0] No espera respuesta y nunca sabe qué fue de sus registros.
    [1] El líder responde cuando los ha escrito él.
   *[all] El líder responde cuando los tienen todas las réplicas sincronizadas.
}
# en: 66923928
label-sent = enviados
# en: 03b0af88
means-sent = Entregados a send() hasta ahora.
# en: 8c1a14a4
label-acknowledged = con ack
# en: df64f574
means-acknowledged = Registros que han recibido el ack de un broker.
# en: 846ef972
label-failed = fallidos
# en: 03e0fd0d
means-failed = Recibió un error, o venció delivery.timeout.ms. Aun así, algunos pueden estar guardados.
# en: 3f64f43c
label-in-accumulator = en el acumulador
# en: 027fe76a
means-in-accumulator = Esperan a enviarse: linger.ms, metadatos o la pausa entre reintentos.
# en: 60e7a4e5
label-in-flight = en vuelo
# en: 577f1679
means-in-flight = Enviados, aún sin respuesta.
# en: 743a6243
inspect-transaction = Su transacción
# en: c01c4d88
means-transactional-id = Un productor nuevo con este id excluye al anterior.
# en: 2d18168c
means-producer-state = El estado del propio productor.
# en: ec070ef1
means-exception = La excepción que lanzó su última llamada transaccional.
# en: 89405171
inspect-at-coordinator = En su coordinador, el broker { $broker }
# en: 66fb5b3e
means-transaction-state = Se guarda en { $partition }.
# en: 6ad22ab1
means-producer-id = Identifica al productor en los lotes que escribe.
# en: 24b0b56a
means-producer-epoch = Los lotes con una época de productor anterior se rechazan.
# en: 4040c530
means-transaction-partitions = Cada una recibe un marcador al terminar la transacción.
# en: d62af2cb
inspect-consumer = Un consumidor Java. Solo lee bajo el high watermark. Leer un registro no le añade una réplica.
# en: 983dda31
means-isolation = { $isolation ->
    [read_committed] Lee hasta el último offset estable.
   *[read_uncommitted] Lee hasta el high watermark, incluidas transacciones que aún pueden abortarse.
}
# en: dd2bf7f3
means-position = El próximo offset que leerá.
# en: ac305787
label-saved = guardado
# en: 0d64d7e9
means-saved = El offset desde el que seguiría tras un reinicio.
# en: 8af981cb
means-records-lag = { $isolation ->
    [read_committed] El último offset estable de su última respuesta menos su posición: no es lag de replicación.
   *[read_uncommitted] El high watermark de su última respuesta menos su posición: no es lag de replicación.
}
# en: 7cd47f3c
inspect-group-title = Grupo { $group }
# en: ea97231f
inspect-group = Sus miembros se reparten las particiones. Sus offsets son registros de una partición replicada, como cualquier otro.
# en: b8f94545
means-group-state = { $state ->
    [Empty] No tiene miembros. Sus offsets se conservan, y pueden restablecerse.
    [Stable] Cada miembro tiene sus particiones.
    [PreparingRebalance] El coordinador espera a que todos los miembros vuelvan a unirse.
    [CompletingRebalance] Los miembros esperan a que el líder del grupo calcule la asignación.
    [Assigning] El coordinador aún debe calcular la nueva asignación.
    [Reconciling] Algunas particiones están cambiando de miembro. Mientras, las demás se siguen leyendo.
   *[none] Ningún coordinador conoce el grupo en este momento.
}
# en: 3d45a0e4
means-group-protocol = { $protocol ->
    [classic] Un miembro asigna las particiones.
   *[consumer] El coordinador asigna las particiones.
}
# en: 6937873c
means-group-epoch = Sube con cada rebalanceo.
# en: 4667f1b9
label-stored-in = guardado en
# en: caa6dce5
value-nowhere-yet = aún en ninguna parte
# en: 8f6bd8ec
means-stored-in = La elige el hash del nombre del grupo.
# en: a7a37e77
means-coordinator = { $loading ->
    [true] Aún está cargando esa partición.
   *[false] El líder de esa partición.
}
# en: be1fc98e
label-owner = dueño
# en: ca441fc6
value-nobody = nadie
# en: d1768f7a
means-owner = El miembro al que la asignó el coordinador.
# en: 366c360a
means-current-offset = El offset confirmado del grupo, desde el que sigue el próximo dueño.
# en: 7e4a035d
label-pending = pendiente
# en: ba712e61
means-pending = Un offset que solo se guarda si su transacción se confirma.
# en: e0fcdb50
means-group-lag = El high watermark menos el offset guardado. Cuentan los marcadores y los registros abortados.
