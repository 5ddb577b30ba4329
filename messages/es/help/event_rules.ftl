# en: f6aa9698
event-rule-leader-appends = Solo el líder añade los registros de un productor. Les da los siguientes offsets y su época
    de líder. El high watermark solo avanza cuando las demás réplicas sincronizadas los han copiado.
# en: 62a8d53b
event-rule-follower-appends = Un seguidor añade los lotes del líder tal cual: mismos offsets, mismas épocas, mismo
    orden.
# en: 7f8def68
event-rule-stray-goes = Cuando una partición deja de estar asignada a un broker, este detiene la réplica y renombra su
    directorio de log con el sufijo -delete. Borra el directorio log.segment.delete.delay.ms después.
# en: 9fa477dd
event-rule-stray-stays = Al arrancar, un broker renombra un log con el sufijo -stray si su id de topic es desconocido o
    la réplica ya no le está asignada. Kafka carga ese directorio en cada arranque, pero nunca lo sirve ni lo borra.
# en: e8f5cccb
event-rule-starts-later = Los registros se borran desde el inicio del log, y solo bajo su high watermark. Un seguidor
    adopta el offset inicial de su líder cuando lo recibe en la respuesta a un fetch.
# en: d48da0ff
event-rule-start-is-checkpointed = DeleteRecords mueve el offset inicial en memoria. Se escribe en disco cada
    log.flush.start.offset.checkpoint.interval.ms y en un apagado limpio; una caída anterior lo deshace.
# en: 62c4bbe8
event-rule-cut-where-logs-part = Un seguidor trunca su log en el offset donde las épocas de líder muestran que diverge,
    y copia desde ahí los registros del líder. No gana el log más largo.
# en: 9b8a1d6a
event-rule-smallest-position = El high watermark es el menor offset final, según lo conoce el líder, entre el ISR y los
    seguidores que se han puesto al día y van a entrar. Nunca retrocede con un mismo líder, y se detiene mientras el ISR
    tiene menos de min.insync.replicas miembros.
# en: 8225cc2d
event-rule-back-with-log = Un seguidor que trunca su log por debajo de su high watermark lo hace retroceder hasta el
    nuevo final del log.
# en: 79afc299
event-rule-heard-of = Un seguidor recibe el high watermark en la respuesta a su fetch, es decir, un fetch después que el
    líder, y nunca lo lleva más allá del final de su propio log.
# en: f96e2b7a
event-rule-high-watermark-is-checkpointed = Un broker guarda periódicamente cada high watermark en un archivo de checkpoint.
    Al cargar un log parte del valor guardado, que puede estar desfasado, pero nunca de un offset fuera de ese log.
# en: 472904a3
event-rule-begins-to-lead = Un nuevo líder anota su offset final como el inicio de su época. Conserva su high watermark,
    que puede ir atrasado, y no conoce la posición de un seguidor hasta que este hace fetch.
# en: 3f8fb598
event-rule-begins-to-follow = Un broker sigue al líder que indican sus metadatos. Con cada nueva época de líder vuelve a
    empezar sus fetches, desde el final de su propio log.
# en: c3f75183
event-rule-fetch-tells = Un seguidor que pide un offset tiene todo lo anterior. Es la única forma en que un líder sabe
    por dónde va un seguidor.
# en: 5e634bbe
event-rule-joins-isr = Un líder propone para el ISR a un seguidor que alcanzó su high watermark y el offset donde empezó
    su época, y cuyo broker está activo.
# en: a2ece506
event-rule-leaves-isr = Un líder propone sacar del ISR a quien lleva replica.lag.time.max.ms sin ponerse al día. No
    importa cuántos registros le falten.
# en: fd36fbb3
event-rule-proposal-is-checked = El controlador solo acepta un ISR del líder actual, para la época de partición actual y
    con miembros cuyos brokers están activos.
# en: d086a530
event-rule-sent-to-leader = Un productor envía cada lote al broker que, según sus metadatos, lidera la partición. Ni un
    controlador ni un seguidor reenvían registros.
# en: b06e3b4a
event-rule-known-batch = Un líder recuerda los últimos cinco lotes de cada productor. A uno que se repite, con la misma
    época y números de secuencia, responde con el offset de la primera copia, sin escribirlo.
# en: b8087059
event-rule-fetch-answered = Un líder responde a un fetch en cuanto hay fetch.min.bytes disponibles, o al acabar la
    espera máxima del fetch. La respuesta lleva el high watermark actual.
# en: 427c4bfc
event-rule-isr-on-record = Solo el controlador escribe el ISR: cuando un líder propone otro, y cuando un broker queda
    excluido, se apaga o se reinicia.
# en: 8900d289
event-rule-elr-on-record = Una réplica que sale del ISR entra al ELR si el ISR queda por debajo de min.insync.replicas.
    En ese estado no se puede confirmar nada, así que aún puede ser elegida. El ELR se vacía cuando el ISR vuelve a ser
    suficiente, y un apagado no limpio saca de él a un broker.
# en: 6728d76d
event-rule-nobody-eligible = Si no hay ningún miembro activo en el ISR ni en el ELR, la partición no tiene líder. Sigue
    offline hasta que vuelva uno, o el topic permita una elección no limpia.
# en: 2740eb89
event-rule-unclean-election = Una elección no limpia toma una réplica a la que pueden faltarle registros confirmados,
    porque es el último líder conocido o el topic lo permite. Lo que le falte se pierde.
# en: 2ecc3f58
event-rule-first-in-assignment = El controlador elige al primer miembro activo del ISR en el orden de la asignación, o
    al primer miembro activo del ELR si el ISR está vacío. No compara la longitud de los logs. Cada elección inicia una
    nueva época de líder.
# en: a2d2ed7a
event-rule-adds-then-removes = Una reasignación primero añade las réplicas nuevas a las viejas. Las viejas se quitan
    cuando todas las añadidas están en el ISR, y eso sube la época de líder.
# en: 60f2fecd
event-rule-registers = Un broker que arranca se registra en el controlador y recibe una época de broker. Sigue excluido
    hasta ponerse al día con los metadatos.
# en: 0d012c52
event-rule-fenced = El controlador excluye a un broker del que no recibe latidos durante broker.session.timeout.ms. Un
    broker excluido no lidera nada y sale de sus ISR; sin ELR, el último miembro de un ISR se queda.
# en: f60168d3
event-rule-unfenced = El controlador readmite a un broker que lo pide cuando este ha aplicado los metadatos hasta su
    propio registro de alta.
# en: c8aa12ab
event-rule-forgotten = Al dar de baja un broker, el controlador lo saca de sus ISR (sin ELR, el último miembro se queda)
    y elige otros líderes. No comprueba si el broker sigue en marcha; uno en marcha es rechazado hasta que se reinicie.
# en: a3cae543
event-rule-shuts-down = Un broker que se detiene cede primero sus liderazgos y sus puestos en los ISR. Termina cuando
    todos los brokers activos han aplicado esos cambios.
# en: d6b5b944
event-rule-topic-placed = El controlador asigna las réplicas al crear un topic. La primera de cada asignación lidera, en
    la época 0, y las activas forman el ISR.
# en: dc06ed99
event-rule-topic-removed = El controlador borra un topic con un registro de metadatos y no espera a ningún broker. El
    nombre queda libre enseguida; un topic nuevo con ese nombre recibe otro id.
# en: 3497b694
event-rule-config-on-record = Un ajuste dinámico es un registro del log de metadatos. Cada broker lo aplica cuando lo
    recibe, así que dos brokers pueden discrepar un tiempo.
# en: 8e2f459a
event-rule-quorum-roles = Un votante que no logra un fetch durante controller.quorum.fetch.timeout.ms pide prevotos, y
    solo sube la época si se los da una mayoría. Un líder renuncia al detenerse, o si ninguna mayoría le hace fetch en
    1.5 veces ese tiempo.
# en: a98f4142
event-rule-votes = Un controlador tiene un voto por época, para un candidato cuyo log esté al menos tan actualizado como
    el suyo. Un prevoto no es vinculante, y lo niega todo votante que aún copia de un líder.
# en: 1db9e811
event-rule-activates = Un nuevo líder pasa a ser el controlador activo cuando se confirma el primer registro de su
    época. Las sesiones no están en el log, así que cada broker no excluido recibe una nueva.
# en: 06a6c564
event-rule-majority-commits = Los votantes copian el log de metadatos de su líder. Un registro se confirma cuando una
    mayoría lo tiene en disco, junto con uno de la época actual. Solo entonces se responde y lo aplican los demás.
# en: 44826393
event-rule-metadata-diverges = Un Fetch lleva la época del último registro del emisor. Si esa época acaba antes en el
    log del líder, el emisor trunca ahí su log.
# en: 6d0e86cc
event-rule-one-voter-at-a-time = Los votantes cambian de uno en uno. El nuevo conjunto cuenta en cuanto está en el log,
    y una mayoría de él debe confirmar el cambio.
# en: 559ebee5
event-rule-finds-controller = Un broker sabe quién lidera el quórum por sus propios fetches del log de metadatos. Tras
    NOT_CONTROLLER o una conexión perdida, reenvía la misma petición a quien lidere entonces.
# en: 31e74ffb
event-rule-halts = Un proceso se aborta si se le pide truncar metadatos confirmados, si sabe de un segundo líder de una
    época, o si se le nombra líder de una época que no recuerda.
# en: 5a081828
event-rule-new-producer-epoch = Un productor que no sabe qué fue de algunos números de secuencia sube su época y
    renumera desde 0 sus lotes sin ack. Si agota las épocas, pide otro id de productor.
# en: 7b17ae96
event-rule-validates-position = Tras un cambio de líder, un consumidor pregunta dónde acaba la época de su último
    registro. Si es antes de su posición, leyó registros que ya no existen, y retrocede hasta ahí salvo con
    auto.offset.reset=none.
# en: 39c418de
event-rule-resets-position = Un consumidor cuya posición queda fuera del log del líder sigue donde diga
    auto.offset.reset. Su aplicación no recibe ningún error.
# en: f114e569
event-rule-saves-position = Un consumidor guarda el offset en el que seguiría tras un reinicio. Eso no cambia los
    registros ni tiene que ver con el high watermark.
# en: 990018c3
event-rule-loads-groups = El líder de la partición de __consumer_offsets de un grupo es su coordinador. Uno nuevo lee de
    ese log los miembros y los offsets, y reinicia todas las sesiones.
# en: 4ce3d257
event-rule-rebalances = Un grupo se rebalancea cuando cambian sus miembros, sus suscripciones o el número de
    particiones. Un nuevo líder de partición o un nuevo coordinador no son motivo.
# en: fc40554d
event-rule-one-owner = Una partición solo pasa a otro miembro cuando su dueño la cede o es expulsado. Los miembros
    classic lo ceden todo en cada rebalanceo; con group.protocol=consumer, solo lo que se mueve.
# en: 8e5d3102
event-rule-starts-at-committed = Un miembro empieza una partición en el offset confirmado del grupo, por mucho que
    hubiera leído el dueño anterior. Si no hay ninguno, decide auto.offset.reset.
# en: 547a14d3
event-rule-commit-is-a-record = Un commit es un registro en __consumer_offsets. El coordinador solo lo acepta de un
    miembro actual, y responde cuando el high watermark de esa partición lo ha pasado.
# en: 6e681719
event-rule-polls-in-time = Los latidos solo muestran que el proceso vive. Un miembro cuya aplicación lleva
    max.poll.interval.ms sin hacer poll se va por sí mismo.
# en: e753ad33
event-rule-poll-throws = poll() lanza todo error que el consumidor no pueda arreglar reintentando o volviendo a unirse.
# en: d1645fec
event-rule-reads-its-disk = Un proceso que arranca solo sabe lo que hay en su disco. Un broker no retoma sus roles por
    su cuenta: los metadatos le dicen qué lidera y qué sigue.
# en: ac4f7a30
event-rule-ends-in-order = Un apagado limpio vuelca todos los logs y deja una marca, para que el próximo arranque pueda
    omitir la recuperación del log.
# en: a4458b04
event-rule-ends-at-once = Cuando un proceso cae, el sistema operativo cierra sus conexiones y conserva sus escrituras
    en la caché de páginas. Una máquina sin luz no cierra ninguna conexión, y pierde lo que no había llegado a su disco.
# en: 16350f1c
event-rule-stands-still = Ni un proceso en pausa ni los demás reciben aviso de la pausa. Los demás solo la notan por los
    plazos: su sesión en el controlador y su lag en sus líderes.
# en: f282b13a
event-rule-connection = Una conexión abierta nunca pierde, duplica ni reordena mensajes. Cuando se rompe, los mensajes
    en tránsito se pierden, y el emisor de una petición no puede saber si se procesó.
# en: cf128cde
event-rule-transactional-calls = Un productor solo confirma cuando todos sus registros tienen ack. Tras un registro
    fallido solo puede abortar; una vez excluido, solo cerrarse.
# en: ee573015
event-rule-transaction-log = El estado de una transacción es un registro en __transaction_state, y cuenta una vez
    replicado. Quien lidera esa partición escribe los marcadores de lo decidido allí.
# en: 4358d1b7
event-rule-verifies-transaction = Antes de la primera escritura de una transacción en una partición, el líder pregunta
    al coordinador. Si no lo alcanza, el productor recibe NOT_ENOUGH_REPLICAS y reintenta.
# en: fa0a049e
event-rule-full-disk-halts = Una escritura fallida deja offline el directorio de logs. Un broker sin otro directorio se
    para entonces en seco, sin apagado limpio; los registros de su disco quedan intactos.
# en: 07bcb68b
event-rule-recovers-logs = Tras un apagado no limpio, un broker revisa todos los segmentos desde el último checkpoint de
    su punto de recuperación. Hasta que termina, no atiende a nadie.
# en: 29f40a4e
event-rule-retention = Cada log.retention.check.interval.ms, cada réplica borra los segmentos más antiguos que superan
    retention.ms o retention.bytes. Solo borra segmentos enteros bajo su high watermark, los hayan leído o no todos los
    consumidores y seguidores.
# en: 7886efad
event-rule-restarts-at-log-start = Un seguidor cuyo log acaba antes del offset inicial de su líder recibe
    OFFSET_OUT_OF_RANGE. Borra todo su log y copia el del líder desde ese offset.
# en: 0f091ec0
event-rule-throttles = Un broker cuenta para su límite el tráfico de replicación de todas las réplicas limitadas y,
    mientras se supere, frena las que no están sincronizadas. El límite sigue hasta que se quita.
# en: 2715090b
event-rule-by-hand = Esto lo hiciste tú o la historia, no una regla de Kafka.
# en: 8140fbe5
event-rule-next-in-sequence = Un líder solo acepta el lote de un productor si su número de secuencia sigue al último, o
    es 0 en una época nueva. Un productor del que no sabe nada puede empezar con cualquier número.
# en: 84dc9689
event-rule-latest-producer-epoch = Un líder rechaza los lotes de una época de productor anterior a la que conoce.
# en: 40434ba7
event-rule-not-answered = Con acks=0 el broker no responde. El productor informa de éxito en cuanto envía los registros,
    y no conoce offsets ni errores.
# en: 8e9cb9d0
event-rule-after-write = Con acks=1 el líder responde en cuanto ha añadido los registros. Puede que aún no los tenga
    ningún seguidor, y no hace falta que estén volcados a disco.
# en: 51a5728a
event-rule-after-commit = Con acks=all el líder responde cuando su high watermark llega al final del lote, así que todas
    las réplicas sincronizadas lo tienen. No hace falta que esté volcado a disco.
# en: 53e508ba
event-rule-delivery-timeout = Un productor se rinde delivery.timeout.ms después de send(), o tras max.block.ms sin
    metadatos. No puede saber si una petición sin respuesta se guardó.
# en: ae2507a5
event-rule-not-retried = Un productor se rinde enseguida ante un error no reintentable, o al agotar sus reintentos.
# en: f2dedb70
event-rule-too-few-in-sync = Con acks=all, un líder no escribe nada mientras el ISR tenga menos miembros que
    min.insync.replicas.
# en: d4595c9c
event-rule-only-leader-serves = Solo el líder acepta escrituras. Un broker que no lidera responde
    NOT_LEADER_OR_FOLLOWER, y el cliente pide metadatos.
# en: 4d220780
event-rule-epoch-fences = Se rechaza una petición con una época de líder distinta de la del broker. Quien tenga la época
    más antigua debe actualizar primero sus metadatos.
# en: 53812bc2
event-rule-produce-gives-up = Una escritura en espera a la que el high watermark no llega en request.timeout.ms recibe
    REQUEST_TIMED_OUT. Sus registros quedan en el log del líder y aún pueden confirmarse.
# en: 5895991b
event-rule-refused = Un broker que no puede cumplir una petición responde con un error para esa partición, y no cambia
    nada.
# en: f2524e30
event-rule-one-at-a-time = Un broker responde a las peticiones de una conexión en el orden en que llegaron, de una en
    una.
# en: a0cfba6a
event-rule-reads-committed = Un consumidor solo recibe registros bajo el high watermark. Con
    isolation.level=read_committed también se detiene en la primera transacción abierta, y omite las abortadas. Su
    posición es el próximo offset que leerá.
# en: 4fa8f2cb
event-rule-must-hold = Kafka lo garantiza mientras se sigan sus reglas y ningún disco pierda datos ya volcados.
# en: efc81f0f
event-rule-directory-goes-offline = Una escritura fallida deja un directorio de logs fuera de línea hasta un reinicio. El broker informa de ello, y el controlador solo traslada los liderazgos de ese directorio. El broker se para en seco si era su último directorio o el del log de metadatos.
# en: 3014dbfe
event-rule-moves-between-directories = Un broker copia el log al otro directorio, hace que el controlador lo anote, y luego intercambia los dos. El líder y el ISR no cambian.
# en: 90853e84
event-rule-cleans-its-own-log = Cada réplica elimina los registros a los que sustituye otro más nuevo de su clave, en los segmentos cerrados por debajo de su último offset estable. Un tombstone se elimina en una pasada al menos delete.retention.ms posterior a la primera que lo vio.
# en: d7981d98
event-rule-crosses-gaps = Un seguidor acepta cualquier offset creciente, así que no puede saber qué eliminó la compactación en medio.
# en: a95fd327
event-rule-creates-missing-topic = Con auto.create.topics.enable, pedir los metadatos de un topic que no existe lo crea, con num.partitions y default.replication.factor.
# en: 5fb78c60
event-rule-checks-directories = Un broker no arranca si dos de sus directorios de logs tienen la misma partición, o si su
    log de metadatos está en un directorio que no está configurado para él.
# en: 8c16c54f
event-rule-registers-in-time = Un broker que arranca termina si no se ha registrado en el controlador activo dentro de
    initial.broker.registration.timeout.ms.
