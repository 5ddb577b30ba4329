# en: d53fd664
command-add-broker = Inicia un broker vacío.
# en: 69be62bd
menu-add-broker = Añadir un broker
# en: 8685f49f
argument-add-broker-id = el id del nuevo broker, como b4 o 1004; por defecto: uno más que el mayor
# en: 440f4ce4
argument-add-broker-rack = el rack del broker

# en: ec6d9cfe
command-topic = Crea un topic con sus particiones y réplicas.
# en: 5294ba61
menu-topic = Crear un topic
# en: 79a2b184
argument-topic-partitions = el número de particiones; por defecto: num.partitions
# en: 577b863e
argument-topic-replication-factor = el número de réplicas de cada partición; por defecto: default.replication.factor
# en: 7b81ba7f
argument-as = da nombre a la respuesta para `expect` y `print`; si se rechaza una petición con nombre, la historia
    continúa

# en: 45ca1ae4
command-create-partitions = Aumenta el número de particiones.
# en: 84571523
menu-create-partitions = Añadir particiones
# en: 2e49b46b
argument-create-partitions-count = el número de particiones que habrá
# en: 92a2ae0c
argument-create-partitions-assignment = las réplicas, solo de las particiones nuevas; por defecto: las elige el
    controlador

# en: 2ec4f765
command-delete-topic = Borra el topic con sus registros y ajustes.
# en: 8a66e021
menu-delete-topic = Borrar el topic

# en: 06604c86
command-producer = Inicia un productor Java.
# en: cebec040
menu-producer = Añadir un productor

# en: 28f9e683
command-console-producer = Inicia kafka-console-producer.
# en: d4b9852b
menu-console-producer = Añadir productor de consola

# en: 28b1a7b4
command-consumer = Inicia un consumidor Java.
# en: dc2a3c05
menu-consumer = Añadir un consumidor

# en: f7a8b38b
command-produce = Pasa registros al send() de un productor.
# en: b3347e51
menu-produce = Producir
# en: c6517a99
menu-produce-of-producer = Enviar registros
# en: ff456563
argument-produce-key = la clave del registro, lo mismo que key=
# en: a55790b7
argument-produce-tombstone = true le da un valor nulo, que borra su clave en un topic compactado
# en: 0348d430
argument-produce-value = el valor del registro; por defecto: el texto de la clave
# en: 821c0e87
argument-produce-partition = la partición en la que escribir; por defecto: la elige el particionador
# en: c0ba5f42
argument-producer-copy-of = un productor cuyo proceso y cuyos fallos de enlace comparte este
# en: 66ac926b
argument-produce-acks = si difiere del ajuste del productor, envía los registros una copia suya, con un nombre como
    shop-acks-1, que comparte su proceso y sus fallos de enlace
# en: 42f801f0
argument-produce-enable-idempotence = si el productor que inicie esta línea es idempotente
# en: 2304d367
argument-produce-size = el tamaño de cada valor; los bytes se cuentan, pero no se guardan; por defecto: la longitud de
    su texto
# en: 31fcf216
argument-produce-count = cuántos registros; `{"{"}n{"}"}` en la clave y el valor es el número de cada uno; por defecto:
    1
# en: b4c13637
argument-produce-first = número del primer registro; por defecto: 0
# en: da87ae66
argument-produce-digits = rellena `{"{"}n{"}"}` con ceros a la izquierda hasta este ancho
# en: 0e5ad727
argument-produce-literal = con true, `{"{"}n{"}"}` en la clave o el valor es texto normal; por defecto: false
# en: 4b3aec6c
argument-produce-rate = registros por segundo; por defecto: todos de una vez
# en: ad6b80c4
argument-produce-endless = con rate=, envía hasta que `rate PRODUCER 0` lo pausa, o 100,000 registros; por defecto: false
# en: 6263c5fe
argument-produce-from = el productor; por defecto: `producer`, que se inicia al primer uso

# en: 047acd27
command-rate = Cambia cuántos registros por segundo envía un productor en un `produce … rate=` en curso.
# en: 8e5b5528
menu-rate = Cambiar su ritmo
# en: dd9940af
argument-rate-per-second = registros por segundo; 0 pausa el envío

# en: d1864915
command-consume = Asigna una partición a un consumidor, que la lee sin parar.
# en: b2c67515
menu-consume = Consumir
# en: 622409ad
menu-consume-of-consumer = Leer una partición
# en: c1d45379
argument-consume-from = `saved` empieza en el último commit, o en el primer offset si no hay ninguno; por defecto: saved
    con group.id, si no, earliest
# en: 293e72dd
argument-consume-by = el consumidor; por defecto: `consumer`, que se inicia al primer uso

# en: ed3113da
command-commit = Guarda la posición del consumidor.
# en: 47426268
menu-commit = Guardar su offset
# en: 7c6d5298
argument-commit-partition = la partición del commit; un consumidor con group.id puede omitirla para hacer commit de
    todas sus particiones
# en: abacd464
argument-commit-offset = el offset del commit; por defecto: la posición del consumidor
# en: 1b1f2d16
argument-commit-by = el consumidor; por defecto: `consumer`
# en: 7300a427
argument-commit-mode = si se llama a commitSync() o a commitAsync(); por defecto: sync

# en: 52438d77
command-crash = Termina el proceso, lo que cierra sus conexiones, así que los clientes lo notan al instante.
# en: e724c679
menu-crash = Tumbar (kill -9)

# en: 9260ba98
command-stop = Cede el liderazgo y luego termina.
# en: 172be6b4
menu-stop = Detener (controlado)

# en: 54f800f6
command-start = Inicia el proceso con su disco de antes.
# en: cf326051
menu-start = Iniciar

# en: 2a554346
menu-roll = Reiniciar (controlado)
# en: 4caae23b
argument-roll-wait = seguir cuando todas sus réplicas estén sincronizadas, o en cuanto sea readmitido; por defecto: isr
# en: 86956cc7
argument-roll-background = vuelve de inmediato, mientras el reinicio continúa; por defecto: false
# en: 7154442f
argument-max = la línea falla si una espera dura más; por defecto: 1min

# en: fed70b1d
command-pause = Congela el proceso hasta que se reanude.
# en: 46ab5005
menu-pause = Pausar (GC largo)

# en: 4f952eb0
command-resume = Deja continuar al proceso pausado.
# en: f61f4783
menu-resume = Reanudar

# en: 59c63ba9
command-power-loss = Pierde lo que solo está en memoria y no cierra ninguna conexión, así que los clientes agotan un tiempo de espera.
# en: b2b7464d
menu-power-loss = Corte de luz (sin aviso a los clientes)

# en: bf89d5e8
command-lose-disk = Cae y pierde todo el disco.
# en: 52c4bef3
menu-lose-disk = Borrar su disco

# en: 24e5a1c7
command-slow-disk = Añade latencia a cada escritura.
# en: ef3938dd
menu-slow-disk = Frenar su disco

# en: 7c699cbf
command-retention = Borra los registros más viejos de una réplica, como haría la retención.
# en: 5f5b7bbe
menu-retention = Borrar registros viejos
# en: 1e5af65b
argument-broker = el broker que tiene la réplica
# en: 48450406
argument-retention-below = se borran los registros anteriores a este offset, pero ninguno a partir del high watermark

# en: 47125aa2
command-bandwidth = Limita la velocidad a la que la red y el disco de un broker mueven registros.
# en: 863cef6e
menu-bandwidth = Limitar su ancho de banda
# en: ff744fbb
argument-bandwidth-rate = bytes por segundo
# en: 16220612
argument-bandwidth-only = el único dispositivo que se limita; por defecto: ambos

# en: af8e72a3
command-capacity = Fija el tamaño del disco de un broker.
# en: 09114f4f
menu-capacity = Fijar el tamaño de su disco
# en: 47624b1e
argument-capacity-size = el espacio para todos los logs de un disco
# en: 1b056437
argument-capacity-dir = uno de sus log.dirs; por defecto, cada uno
# en: eb173b30
command-fail-disk = Rompe el disco de un directorio de logs. El broker lo nota en su siguiente escritura allí.
# en: c5986989
menu-fail-disk = Romper un disco
# en: 3ff209e8
argument-dir = uno de los log.dirs del broker
# en: 49c45f9f
command-repair-disk = Hace que un disco roto vuelva a funcionar, con sus registros. Un broker que lo dejó fuera de línea necesita un reinicio.
# en: 600d5bb5
menu-repair-disk = Reparar un disco
# en: 9f523565
command-replace-disk = Tumba el broker si está en marcha, y pone un disco vacío en un directorio de logs.
# en: 1b5ade58
menu-replace-disk = Sustituir un disco

# en: 416e5e79
command-hold-replica = Impide que un seguidor haga fetch.
# en: 5dca16bd
menu-hold-replica = Frenar una réplica
# en: 3f9af2a8
argument-hold-replica-partition = la partición de la réplica; por defecto: todas las que sigue el broker

# en: 819ef6c2
command-release-replica = Deja que un seguidor frenado vuelva a hacer fetch.
# en: 09627b85
menu-release-replica = Soltar una réplica

# en: c1035612
command-isolate = Lo aísla de todos los brokers y controladores.
# en: 0ed92536
menu-isolate = Aislar

# en: 98d4c55c
command-split = Corta todas las conexiones entre dos grupos de procesos.
# en: 21d4456c
menu-split = Dividir la red

# en: a0800dfa
command-cut = Bloquea todo el tráfico, sin avisar a ningún lado.
# en: c9c29625
menu-cut = Cortar

# en: 9c24279d
command-heal = Quita los cortes y la latencia añadida.
# en: 87f95c36
menu-heal = Reparar
# en: aea5aaba
menu-heal-of-cluster = Reparar todas las conexiones
# en: f218f1d5
argument-heal-connection = las conexiones que se restauran; por defecto: todas

# en: dcd8612e
command-slow = Añade latencia a cada mensaje.
# en: a4499751
menu-slow = Frenar
# en: db36e0ce
argument-slow-by = latencia extra por mensaje, en cada sentido que indique la línea; 0ms la quita
# en: b881bb4c
argument-slow-where = si el retardo ocurre dentro del emisor, o empieza cuando el mensaje ya ha salido; por defecto: wire

# en: 522165f5
command-hold = Retiene los mensajes justo antes de entregarlos.
# en: 16173805
menu-hold = Retener
# en: 38c0be59
argument-hold-only = deja pasar las respuestas: `hold b2>b1:fetch only=requests` impide que b2 haga fetch, mientras b1
    sigue copiando de b2

# en: be90ea20
command-release = Entrega los mensajes retenidos y deja de retener.
# en: 894795f5
menu-release = Soltar

# en: e61e990b
command-step = Deja pasar un mensaje en cada sentido retenido.
# en: 01f53e54
menu-step = Dejar pasar uno
# en: 490b0329
argument-step-count = cuántos mensajes en cada sentido; por defecto: 1

# en: 63944dfb
command-lose = Descarta el próximo mensaje y cierra su conexión.
# en: b673d3c5
menu-lose = Perder el próximo mensaje

# en: 9937c47e
command-reset = Cierra la conexión y descarta los mensajes en vuelo.
# en: 20821e8c
menu-reset = Reiniciar

# en: 6294958c
command-elect = Pide una elección al controlador, como kafka-leader-election.
# en: dfab5d0e
menu-elect = Elegir un líder
# en: 380343ca
menu-elect-of-cluster = Elegir todos los líderes
# en: 6af84ab4
argument-elect-partition = la partición que elige líder; por defecto: todas las particiones

# en: 1dcc8297
command-reassign = Cambia qué brokers guardan la partición.
# en: 8a049183
menu-reassign = Mover a otros brokers
# en: ef61ea11
argument-reassign-replicas = las réplicas de destino, primero el líder preferido
# en: f369b3af
argument-reassign-throttle = limita la copia, como --throttle, hasta que `reassign verify` quite el límite; repite la
    línea para cambiarlo
# en: 348e45ff
argument-reassign-additional = si es false, la línea se rechaza mientras haya otra reasignación en curso; por defecto:
    true
# en: 4153d5cd
argument-reassign-allow-replication-factor-change = si puede cambiar el número de réplicas; por defecto: true

# en: 6aa965f4
command-reassign-cancel = Cancela una reasignación en curso y restaura las réplicas anteriores.
# en: 2d1f49a5
menu-reassign-cancel = Cancelar el traslado

# en: 2a3f9aba
command-unregister = Quita el broker de los metadatos del clúster.
# en: 5423dc48
menu-unregister = Dar de baja

# en: 1ea0a00f
command-config-topic = Cambia ajustes de un topic.
# en: a2f1f8cc
menu-config-topic = Ajustes

# en: 86ee20ce
command-config-cluster = Cambia los valores por defecto de todos los topics y brokers.
# en: 2e95fe49
menu-config-cluster = Ajustes

# en: 3aa1d514
command-config-broker = Cambia los ajustes dinámicos de un broker en marcha.
# en: a6819450
menu-config-broker = Límite de replicación

# en: ae9ea261
command-config-process = Cambia ajustes de un proceso.
# en: 984ccc61
menu-config-process = Ajustes

# en: 99a9a40e
command-config-producer = Cambia ajustes de un productor.
# en: 3fd9e68f
menu-config-producer = Ajustes

# en: 63289f9e
command-config-consumer = Cambia ajustes de un consumidor.
# en: b8483f1e
menu-config-consumer = Ajustes

# en: 9d516898
command-describe = Muestra la salida de kafka-topics --describe.
# en: c59be057
menu-describe = Describir
# en: ed603a44
menu-describe-of-cluster = Describir todos los topics
# en: 7b498f48
argument-describe-topic = el topic que se describe; por defecto: todos los topics
# en: 3cddcf67
argument-describe-only = imprime solo lo que selecciona esta opción de kafka-topics
# en: 2181a532
argument-exclude-internal = omite los topics propios de Kafka
# en: 79a1523f
argument-describe-from = el broker que responde con sus propios metadatos; por defecto: los metadatos del controlador

# en: d0e50170
command-get-offsets = Muestra la salida de kafka-get-offsets.
# en: 51c4168c
menu-get-offsets = Ver sus offsets
# en: 5dba0508
menu-get-offsets-of-cluster = Ver todos los offsets
# en: 1d8635a7
argument-get-offsets-of = un topic o una partición; por defecto: todas las particiones
# en: bad9cd47
argument-get-offsets-time = latest, earliest, max-timestamp, earliest-local, latest-tiered, earliest-pending-upload, sus
    números de -1 a -6, o una marca de tiempo en ms; por defecto: latest

# en: 4689dbb6
command-reassign-list = Muestra la salida de kafka-reassign-partitions --list.
# en: 2f1fa6c0
menu-reassign-list = Listar reasignaciones

# en: ce27d304
command-reassign-verify = Informa sobre un plan, y quita sus límites de velocidad si no hay ninguna reasignación en
    curso.
# en: 24b98931
menu-reassign-verify = Verificar el traslado
# en: b9709c28
argument-reassign-verify-partition = en vez de un plan: compara esta partición con el destino de su traslado en curso o,
    si no hay, con sus réplicas actuales
# en: 1d510c37
argument-reassign-verify-preserve-throttles = si los límites se mantienen al terminar la reasignación; por defecto:
    false

# en: 77be6b6b
command-print = Muestra lo que lleva impreso la herramienta de Kafka correspondiente: kafka-console-producer para un
    productor, kafka-console-consumer para un consumidor, o la de administración para una petición con nombre.
# en: 44d30cc1
menu-print = Ver en la consola
# en: b7b875a2
argument-print-name = un productor, un consumidor o una petición nombrada con as=
# en: d6d69c88
argument-print-print-timestamp = imprime la marca de tiempo de cada registro; por defecto: false
# en: be3b5adf
argument-print-print-partition = imprime la partición de cada registro; por defecto: false
# en: b56505b8
argument-print-print-offset = imprime el offset de cada registro; por defecto: false
# en: bee6d8e6
argument-print-print-epoch = imprime la época de líder de cada registro; por defecto: false
# en: b41e4ae4
argument-print-print-headers = imprime las cabeceras de cada registro; por defecto: false
# en: 000027d0
argument-print-print-key = imprime la clave de cada registro; por defecto: false
# en: 23133c2f
argument-print-print-value = imprime el valor de cada registro; por defecto: true
# en: 56c10176
argument-print-max-messages = el consumidor termina tras esta cantidad de registros

# en: 8edd11cb
command-subscribe = Se une al grupo y lee las particiones asignadas.
# en: 3d190e39
menu-subscribe = Suscribir
# en: 91ec80d7
argument-by = un consumidor con group.id

# en: 7c3ff73c
command-unsubscribe = Cede sus particiones y sale del grupo, sin commit.
# en: a2c8de01
menu-unsubscribe = Salir de su grupo

# en: ad41cf4f
command-stop-polling = Deja de llamar a poll(), como haría una aplicación ocupada.
# en: 63a26f40
menu-stop-polling = Dejar de llamar a poll()

# en: 79ccf276
command-resume-polling = La aplicación vuelve a llamar a poll().
# en: 0e61f578
menu-resume-polling = Volver a llamar a poll()

# en: ab1ab680
command-groups-describe = Muestra la salida de kafka-consumer-groups --describe.
# en: 2b305495
menu-groups-describe = Describir
# en: 52a311b6
argument-groups-describe-group = el grupo que se describe; por defecto: todos los grupos
# en: d320e48a
argument-groups-describe-show = la tabla que se imprime; por defecto: offsets
# en: 61cd4767
argument-groups-describe-verbose = añade épocas y asignaciones

# en: 32ddf091
command-groups-reset-offsets = Mueve los offsets confirmados del grupo.
# en: c5b8c5e1
menu-groups-reset-offsets = Restablecer sus offsets
# en: 49c8ddcb
argument-group = el group.id del grupo
# en: f70e8c77
argument-groups-reset-offsets-of = topics o particiones, separados por comas; por defecto: todos los que tienen un
    offset
# en: 94ce2387
argument-groups-reset-offsets-to = el nuevo offset: earliest, latest, current o un número
# en: 64768726
argument-groups-reset-offsets-shift-by = en vez de to=: avanza esta cantidad de registros, o retrocede si es negativa
# en: 1c813f6c
argument-groups-reset-offsets-by-duration = en vez de to=: al primer registro que tenga como mucho esta antigüedad
# en: e65ad17f
argument-groups-reset-offsets-execute = true los guarda y espera a que termine; por defecto: una simulación
# en: 09d313ec
argument-groups-background = envía una sola solicitud al coordinador y vuelve de inmediato, sin salida; por defecto: false

# en: 236e72c2
command-groups-delete = Borra un grupo sin miembros, con sus offsets.
# en: ce41734c
menu-groups-delete = Borrar el grupo

# en: 676165be
command-transaction-begin = Llama a beginTransaction().
# en: cd73d777
menu-transaction-begin = Abrir una transacción
# en: a2526e6e
argument-producer = un productor con transactional.id

# en: 0fc625ea
command-transaction-commit = Llama a commitTransaction().
# en: 6e8a9007
menu-transaction-commit = Confirmar su transacción

# en: a3f9496d
command-transaction-abort = Llama a abortTransaction().
# en: 5b6c9308
menu-transaction-abort = Abortar su transacción

# en: 23cfb620
command-transaction-copy = Abre una transacción de leer, procesar y escribir.
# en: e2d51481
menu-transaction-copy = Copiar lo consumido en una transacción

# en: 1655592c
command-add-controller = Inicia otro controlador, con el disco vacío.
# en: 7ea4e8ed
menu-add-controller = Iniciar otro controlador
# en: 4ecfdb38
argument-add-controller-id = el id del nuevo controlador, como c4; por defecto: uno más que el mayor

# en: fe481db0
command-add-voter = Hace votante a un observador que se ha puesto al día, como kafka-metadata-quorum add-controller.
# en: 17cd05a0
menu-add-voter = Añadir a los votantes
# en: ff9b3df1
argument-controller = un controlador, por id, rol o alias

# en: 3e8fd37d
command-remove-voter = Convierte a un votante en observador, como kafka-metadata-quorum remove-controller.
# en: d981d526
menu-remove-voter = Quitar de los votantes
# en: d8798258
command-roll = Detiene un proceso de forma limpia y lo arranca de nuevo enseguida. Para que esté un tiempo fuera, detenlo y arráncalo por separado.
# en: 588851af
argument-slow-disk-by = latencia extra por escritura; 0ms la quita, y con 60s un seguidor sale del ISR
