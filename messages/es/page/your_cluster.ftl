# en: 2ed33d1d
name = Tu clúster
# en: 146b4082
headline = Trae tu clúster y pregunta qué pasaría.
# en: e8d83393
subtitle = ¿Puedo reiniciar este broker ahora? ¿Y si falla un rack? ¿Terminará esta reasignación? ¿Por qué no baja mi
    lag?
# en: 216f7362
scriptIntroduction = Este script reúne lo necesario para responder. No cambia nada en tu clúster.
# en: fcd00c50
pasteLabel = Pega o suelta la salida de kafka-topics --describe, una configuración o un log
# en: 4f68728e
addLabel = Lo que pegaste es demasiado largo para editarlo aquí. Lo que pongas en este campo se le añade.
# en: 307641b7
placeholder = Topic: orders   Partition: 0   Leader: 1   Replicas: 1,2,3   Isr: 1,2
# en: d3da232f
otherFormats = También se leen, solos o mezclados: server.properties, recursos de Strimzi, archivos de Compose,
    valores de Helm, ajustes o código de un productor, logs, kcat -L, grupos de consumidores, estado del quórum y JSON de
    reasignación.
# en: f1ff3449
sample = Un ejemplo: dos líneas de kafka-topics --describe y lo que responde Highwater
# en: 4e67f7eb
privacyNote = Lo que pegues se queda en este navegador.
# en: baad8b9c
sharedWithoutQuestion = Solo se comparte el clúster, sin tu pregunta ni su respuesta.
# en: 561f449c
readPaste = Leer
# en: 6eb76eb3
openFile = Abrir archivo
# en: 991562d0
tryExample = Probar un ejemplo
# en: 3071964a
buildByClicking = Crear uno con clics
# en: c6e5878c
fromStage = Usar el clúster del escenario
# en: 84b1295d
back = Volver a las respuestas
# en: c2eb8c35
busy = Probando en una copia de tu clúster…
# en: 69fba8d3
tooLarge = Son más de { $mebibytes } MiB. Highwater lee como máximo 64 MiB de texto.
# en: 667c31a2
failed = No funcionó ({ $detail }). Tu texto sigue aquí; inténtalo de nuevo.
# en: 5384fe8d
clusterReplaced = Esto reemplazó tu clúster anterior.
# en: a3f7fb36
addInstead = Mejor añadirlo a aquel
# en: 2dda8c39
addedPaste = lo añadido
# en: 321a9aa2
changePaste = Cambiar el texto
# en: dc9e0789
editCluster = Editar el clúster
# en: d15e8f13
undo = Deshacer
# en: 3ac8c9c6
share = Compartir
# en: 65c518f7
play = Ver esta respuesta
# en: 8406c255
openOnStage = Experimentar con este clúster
# en: 78b8b9d1
questions = Preguntas
# en: ba320188
health = Salud
# en: 9cfb217a
weakSpots = Puntos débiles
# en: 77688312
rollingRestart = Planear reinicios
# en: d6a84693
reassignment = Reasignación
# en: 716e260b
controllers = Controladores
# en: 6c150c18
controllerStates =
    .active = ★ activo
    .standby = reserva
    .behind = muy retrasado
    .down = caído
    .unknown = quizá caído
# en: 8ab5da5e
rackFails = Falla el rack { $rack }
# en: f6ed5a3d
faults =
    .stop = Reinicio
    .crash = Caída
    .gone = Pérdida total
# en: 3f8c8be3
start = Iniciar
# en: 496676cf
whatIf = ¿Y si…?
# en: 3dce5203
broker = Broker { $id }
# en: e4029160
rack = rack { $name }
# en: b7bd9ab8
brokerButtonLabel = { $action } (broker { $id })
# en: 31046da7
markLate = Marcar atrasado
# en: 9a1b91b0
markDown = Marcar caído
# en: 0612af36
markCaughtUp = Marcar que se puso al día
# en: c7ce8bef
replicaCaughtUp = { $role }: { $partition } en el broker { $id }. Pulsa cuando se haya puesto al día.
# en: db26bf15
gridLabel = Réplicas por broker y partición, tal como están ahora
# en: 0d4b1f02
ifRestarted = Si se reinicia ya
# en: d059dfb4
filter = Buscar un topic
# en: 4160aba7
partitionsShown = { $shown } de { $all } particiones, primero las afectadas
# en: b4f5c4dc
showMore = Ver más
# en: 3bf68999
lateHint = Una copia atrasada sigue así hasta que la pulses para indicar que se puso al día.
# en: 12c036cf
minIsrMissing = min.insync.replicas no está en el texto. El tuyo es
# en: 8595832d
whatWasRead = Qué se leyó
# en: 2291e0f8
noteWarnings =
    .Guessed = supuesto
    .Missing = falta
    .Conflict = en conflicto
    .No-effect = sin efecto
    .Not-understood = no se entiende
    .Error-in-the-text = con errores
# en: fc08a12e
whatToDo = Qué hacer
# en: 831bf538
nothingToDo = Nada que hacer
# en: 6b9e063e
noSteps = Sin pasos que proponer
# en: c5cd976d
restInSavedText = … El texto guardado los nombra todos.
# en: 57bed72d
morePartitions = y { $count } más
# en: 0cf1f1f2
copy = Copiar
# en: 5038accc
copied = Copiado
# en: 32850611
selected = Seleccionado
# en: c25419fc
saveAsText = Guardar como texto
# en: 1148ce18
lagName = Lag
# en: 05bb10c8
lagGroup = Grupo
# en: 8d6d63da
lagTable = Offsets del grupo { $group }
# en: 02afda18
lagColumns =
    .partition = Partición
    .saved = Offset guardado
    .end = Fin del log
    .lag = Lag
    .member = Miembro
# en: d1847d29
rateLabels =
    .bandwidth = Ancho de banda por broker
    .writeRate = Escrituras en todos los topics
    .throttle = Límite de velocidad
# en: 0b95be8b
rateExamples =
    .bandwidth = p. ej. 1 Gbit/s
    .writeRate = e.g. 20 MB/s
    .throttle = e.g. 50 MB/s
# en: 7218baa0
securedCluster = Pon tu dirección en la primera línea. Con TLS o SASL, pon el archivo para --command-config en la
    segunda.
# en: 415ef303
warnings = Problemas en el texto pegado
# en: 72f182e8
togetherWith = Junto con…
# en: ff6b65e2
controller = Controlador { $id }
# en: d5e43bbf
controllerButtonLabel = { $action } (controlador { $id })
# en: 037471db
kafkaVersion = Versión de Kafka
# en: d4cb809b
notSaved = Este navegador no puede guardar tu clúster, así que se perderá si recargas o sales de esta página.
# en: 4f2e5dc2
notKept = Tu pestaña solo guarda lo que Highwater ha entendido. En { $count ->
    [1] la línea
   *[other] las líneas
} { AND($lines) }, ••• sustituye al texto que no se ha guardado. Las respuestas son las mismas.
# en: 72f46bcb
moreLines = { $count } más

# en: 4da7b710
brokers = Brokers
# en: 9111ab2a
topics = Topics
# en: 17435ddf
id = Id
# en: ac85fc53
rackField = Rack
# en: 17a7a7d4
nameField = Nombre
# en: 0413b6c3
partitions = Particiones
# en: 3552c6dd
copies = Copias
# en: 2343a1ec
minIsr = ISR mín.
# en: 5fd948ce
moreTopics = Hay { $count } topics más que no se muestran aquí.
# en: 8efe2247
addBroker = Añadir broker
# en: 93ed2284
addTopic = Añadir topic
# en: da8c22fb
remove = Quitar { $what }
# en: b789aeb8
fieldLabel = { $field } de { $what }
# en: 33a905a7
idTaken = Otro broker tiene este id.
# en: ec1a57fc
quorumSize = { $combined ->
    [true] { $count ->
        [1] { $count } controlador dentro de los brokers
       *[other] { $count } controladores dentro de los brokers
    }
   *[false] { $count ->
        [1] { $count } controlador
       *[other] { $count } controladores
    }
}
# en: f163b206
asPasted = según lo pegado, o uno que nunca falla
# en: 40bdbe75
done = Listo

# en: 6400ae08
title = Los datos que deciden esta respuesta
# en: 4b36c006
names =
    .copies = Copias
    .min-isr = min.insync.replicas
    .in-sync = Réplicas sincronizadas
    .unclean-election = Elección no limpia
    .offsets-copies = Copias de __consumer_offsets
    .transaction-log = Log de transacciones (copias/mín.)
    .controllers = Controladores
    .storage = Almacenamiento
    .client = Cliente del productor
    .acks = acks
    .idempotence = Idempotencia
    .unread-lines = Líneas no entendidas
# en: b2b6a42b
origins =
    .read = línea { $line }
    .chosen = tu elección
    .tried = se probó cada valor
    .assumed = supuesto
    .unknown = la línea { $line } no lo aclara
# en: 3894398e
lineOfFile = { $line } de { $file }
# en: da4232ca
asInThePaste = Como en el texto pegado
# en: d829164c
hint = supuesto; la línea { $line } es solo un indicio
# en: dc9fcbcf
written = escrito en la línea { $line }
# en: 504772a0
reading = Leyendo tu clúster…
# en: f4a1cabd
stop = Detener
# en: ed3e82b1
stopped = Detenido.
# en: a70f5d95
tryAgain = Reintentar
# en: 2bfc8aca
dismiss = Cerrar
# en: e39898a3
whatToCheck = Qué comprobar
# en: aa3a19de
secondOpinion = Esto es una segunda opinión de un modelo de Kafka, no una prueba de tu clúster.
# en: f4e41cc3
testedOnKafka = Qué se ha probado en un clúster real
