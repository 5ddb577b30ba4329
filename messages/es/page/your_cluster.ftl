# en: 2ed33d1d
name = Tu clúster
# en: b22e5de5
headline = Trae tu clúster y pregunta qué pasaría.
# en: 18d938a2
subtitle = ¿Puedo reiniciar este broker ahora? ¿Y si falla un rack? ¿Terminará esta reasignación? ¿Por qué no baja mi
    lag?
# en: 92a0817e
scriptIntroduction = Este script reúne lo necesario para responder. No cambia nada en tu clúster.
# en: fcd00c50
pasteLabel = Pega o suelta la salida de kafka-topics --describe, una configuración o un log
# en: 3f7348d1
addLabel = Lo que pegaste es demasiado largo para editarlo aquí. Lo que pongas en este campo se le añade.
# en: 307641b7
placeholder = Topic: orders   Partition: 0   Leader: 1   Replicas: 1,2,3   Isr: 1,2
# en: e65f2434
otherFormats = También se leen, solos o mezclados: server.properties, recursos de Strimzi, archivos de Compose,
    valores de Helm, ajustes o código de un productor, logs, kcat -L, grupos de consumidores, estado del quórum y JSON de
    reasignación.
# en: bd00cdb1
sample = Un ejemplo: dos líneas de kafka-topics --describe y lo que responde Highwater
# en: 4e67f7eb
privacyNote = Lo que pegues se queda en este navegador.
# en: 561f449c
readPaste = Leer
# en: 6eb76eb3
openFile = Abrir archivo
# en: 991562d0
tryExample = Probar un ejemplo
# en: 55a547fd
buildByClicking = Crear uno con clics
# en: c6e5878c
fromStage = Usar el clúster del escenario
# en: 84b1295d
back = Volver a las respuestas
# en: 9fff30a1
busy = Probando en una copia de tu clúster…
# en: 900720fc
tooLarge = Son más de { $mebibytes } MiB. Highwater lee como máximo 64 MiB de texto.
# en: 27ff9600
failed = No funcionó ({ $detail }). Tu texto sigue aquí; inténtalo de nuevo.
# en: 5384fe8d
clusterReplaced = Esto reemplazó tu clúster anterior.
# en: 93f15de3
addInstead = Mejor añadirlo a aquel
# en: 321a9aa2
changePaste = Cambiar el texto
# en: dc9e0789
editCluster = Editar el clúster
# en: d15e8f13
undo = Deshacer
# en: 3ac8c9c6
share = Compartir
# en: 58574adb
play = Verlo en el escenario
# en: a0ed3202
openOnStage = Abrir en el escenario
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
# en: 0b51f253
markLate = Marcar atrasado
# en: 9a1b91b0
markDown = Marcar caído
# en: 0612af36
markCaughtUp = Marcar que se puso al día
# en: c0ff3463
replicaCaughtUp = { $role }: { $partition } en el broker { $id }. Pulsa cuando se haya puesto al día.
# en: cc255c2a
gridLabel = Réplicas por broker y partición, tal como están ahora
# en: 0d4b1f02
ifRestarted = Si se reinicia ya
# en: d059dfb4
filter = Buscar un topic
# en: 4160aba7
partitionsShown = { $shown } de { $all } particiones, primero las afectadas
# en: b4f5c4dc
showMore = Ver más
# en: 3cc2840f
lateHint = Una copia atrasada sigue así hasta que la pulses para indicar que se puso al día.
# en: a479cbca
minIsrMissing = min.insync.replicas no está en el texto. El tuyo es
# en: 8595832d
whatWasRead = Qué se leyó
# en: a1523033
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
# en: 79ec25e7
noSteps = Sin pasos que proponer
# en: 6f8fa554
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
# en: c5695790
lagColumns =
    .partition = Partición
    .saved = Offset guardado
    .end = Fin del log
    .lag = Lag
    .member = Miembro
# en: a4f65886
rateLabels =
    .bandwidth = Ancho de banda por broker
    .writeRate = Escrituras en todos los topics
    .throttle = Límite de velocidad
# en: 0b95be8b
rateExamples =
    .bandwidth = p. ej. 1 Gbit/s
    .writeRate = e.g. 20 MB/s
    .throttle = e.g. 50 MB/s
# en: 85aac5a7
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
# en: 8326938f
kafkaVersion = Versión de Kafka
# en: d4cb809b
notSaved = Este navegador no puede guardar tu clúster, así que se perderá si recargas o sales de esta página.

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
# en: 6486b3fc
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
# en: bbd53644
idTaken = Otro broker tiene este id.
# en: d2cafa66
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

# en: ffba57a4
title = Los datos que deciden esta respuesta
# en: 83469b6b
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
# en: ea89ae68
origins =
    .read = línea { $line }
    .chosen = tu elección
    .tried = se probó cada valor
    .assumed = supuesto
    .unknown = la línea { $line } no lo aclara
# en: da4232ca
asInThePaste = Como en el texto pegado
# en: d829164c
hint = supuesto; la línea { $line } es solo un indicio
