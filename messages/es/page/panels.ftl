# en: 0cb9aff7
actions = Acciones
# en: 4161df93
moreActions = Más acciones
# en: 97ef62c0
doesNotExist = Esto no existe en el momento mostrado. Ve a un momento en que exista.
# en: c79813c7
needsEngine = Los detalles aparecerán cuando cargue el motor.
# en: 45aac10d
connections = Conexiones
# en: 232e8e27
connectionWith = con { NODE($node) }
# en: 4e2c0301
connection = Entre { NODE($from) } y { NODE($to) }
# en: 5134acb8
appliesOnlyTo = Solo { SUBJECT($nodes) }
# en: 8775eaef
selectMore =
    .label = Seleccionar otros también
    .help = La próxima acción se aplicará a todos.
# en: 64420595
chooseMore = Ahora elige los demás.
# en: 011d9f06
actOnAll = Actuar sobre todos
# en: 4925f8bf
clearSelection = Quitar selección
# en: 9750e396
nothingToDo = No hay acciones disponibles para esto.
# en: 73f26e91
back = Atrás
# en: 93c90ab5
storyLine = Línea de historia:
# en: 58eee8a5
options = Más opciones
# en: 64ab53d1
optionsOf = Opciones de «{ $action }»
# en: da0a8ed5
presets = Valores comunes
# en: 4da7b710
brokers = Brokers
# en: 25c04eb4
direction = Dirección
# en: 5ad658e4
directions =
    .both = ambos sentidos
    .there = { $from } → { $to }
    .back = { $to } → { $from }
# en: b20d8a6d
traffic = Tráfico
# en: 6862baf9
allTraffic = todo el tráfico
# en: c5ae289e
addMember =
    .label = Añadir miembro de grupo
    .help = Los miembros de un grupo se reparten las particiones.
# en: 16d7604c
addTransactionalProducer =
    .label = Añadir productor transaccional
    .help = Envía registros y luego confirma o aborta.
# en: eec50b2e
controllersLabel = Controladores (repite la historia)
# en: 0621c6c7
quorum = { $combined ->
    [true] { $count } en los brokers
   *[false] { $count }
}
# en: d128fe27
electionHelp =
    .preferred = La primera réplica de la asignación vuelve a liderar.
    .unclean = Si no hay líder, cualquier réplica viva puede liderar. Pueden perderse registros.
# en: 584871bf
allItsConnections = todas sus conexiones
# en: f61faecf
allConnectionsOf = Todas las conexiones de { NODE($node) }
# en: 66c70f5d
fields =
    .by = Latencia extra
    .bandwidth-rate = Bytes por segundo
    .bandwidth-only = Limitar solo
    .capacity-size = Capacidad del disco
    .split-side = Un lado
    .split-other = El otro lado
    .size = Tamaño de cada valor
    .throttle = Límite de velocidad
    .consume-by = Consumidor
    .consume-from = Empezar en
    .create-partitions-count = Nuevo número de particiones
    .groups-reset-offsets-of = Topics o particiones
    .transaction-copy-of = Consumidor
    .transaction-copy-to = Topic de destino
    .per-second = Registros por segundo
    .below = Borrar antes del offset
    .max = Tiempo límite
    .wait = Esperar a
    .to = Nuevo offset
    .name = Nombre
    .key = Clave
    .value = Valor
    .count = Cantidad
    .headers = Cabeceras
    .partition = Partición
    .partitions = Particiones
    .assignment = Asignación
    .replicas = Réplicas
    .replication-factor = Factor de replicación
    .group = Grupo
    .from = Desde
# en: 4e388d6b
sections =
    .cluster = Clúster { $name }
    .topic = Topic { $name }
    .partition = Partición { $name }
    .producer = Productor { $name }
    .consumer = Consumidor { $name }
    .group = Grupo { $name }
    .rack = Rack { $name }
# en: f2991645
quorumSection = Quórum

# en: 92a0d506
title = Ayuda
# en: 2c967d3e
description = Un clúster simulado de Apache Kafka: reprodúcelo, retrocede, produce tus propios registros, pregunta por
    qué.
# en: 544cb0ff
howToRead = En el escenario, cada fila es un broker con su réplica del log, y cada casilla o marca es un registro. Un
    registro azul está confirmado, y uno hueco aún espera. Un registro ámbar está en riesgo: ya tiene su ack, pero no
    está confirmado o solo está en un broker. Uno rojo se ha perdido. Un anillo o una nota señala aquello de lo que habla
    el titular. El agua cubre los registros confirmados, y la línea es el high watermark. Los contornos y las flechas
    discontinuos, con palabras en ámbar oscuro, señalan fallos. Una flecha gris entre dos logs es un seguidor que hace
    fetch al líder. «Interior» añade los offsets y las épocas de cada réplica, y hasta dónde sabe el líder que ha llegado.
# en: 173406c8
conformance = Cómo se compara el modelo con un clúster real de Kafka
# en: ccfd95b6
gallery = Todas las historias, con el código para insertarlas
# en: 4c5efadc
globalKeys = Teclas que funcionan en todas partes
# en: 190d001d
stageKeys = Teclas en el escenario y la vista general
# en: cf81856f
timeBarKeys = Teclas en la barra de tiempo
# en: 307dc836
glossary = Glosario
# en: b4221aa4
tour = En el modo libre, sigue pulsando Prueba para hacer un recorrido: primero registros sueltos, luego tráfico y luego
    particiones. En cualquier momento puedes hacer otra cosa, o pulsar el nombre de la lección para saltar a otra lección
    o a una historia.
# en: dc1fb3ed
leftOutTitle = Lo que este modelo omite
# en: 68e8bee6
leftOutIntroduction = Todo aquí es Kafka 4.3, salvo lo que sigue. Cada punto dice qué no verás por ello.
# en: 5fcc9d0e
showLeftOut = Ver los { $points } puntos
# en: 1ea902e3
globalEffects =
    .nextStep = el siguiente paso de la historia (en la página completa)
    .previousStep = el paso anterior (en la página completa)
    .back = un paso atrás
    .forward = un paso adelante
    .undo = deshacer tu última acción; su ejecución queda como rama
    .redo = rehacer
    .help = esta ayuda
    .escape = cerrar lo abierto, quitar la selección
# en: 5e62cf4d
stageEffects =
    .move = pasar al siguiente elemento
    .ends = ir al primer broker o a la última réplica
    .open = abrir el menú de un broker, una partición o un cliente; en una réplica, inspeccionarla y luego recorrer sus
        registros
    .select = añadir un broker a la selección, como Shift y un clic
    .drag = una conexión hacia un lado para añadir latencia: cuanto más lejos, más
    .menu = abrir el menú de cualquier elemento, como un clic derecho o una pulsación larga
# en: 7bc34f7a
timeBarEffects =
    .play = reproducir, pausar
    .step = un paso atrás o adelante
    .event = el evento anterior o el siguiente
    .pace = más lento, más rápido
    .switch = alternar entre esta ejecución y la última mostrada
    .marks = en un carril: recorrer las marcas e ir a una
    .ends = ir al inicio o al final

# en: a7d5872e
ruleTitle = La regla
# en: d60e8572
source = En el código de Kafka:
# en: 2ac0caee
switchesHeading = Partes que puedes desactivar en Ajustes:
# en: 67dbe19d
since = desde { $version }
# en: 595a28ba
isOff = Aquí está desactivada.

# en: a7c8fe41
modelMade = Las traducciones las hizo un modelo. Para corregir o añadir una, consulta docs/translations.md en el código
    fuente.

# en: 68e00fb0
damaged =
    .title = Este enlace está dañado.
    .text = Se cortó o se alteró y no se puede leer. Copia la dirección completa, desde #v1. hasta el último carácter.
# en: 2b7da6de
tooLong =
    .title = Este enlace es demasiado largo.
    .text = Supera el tamaño máximo de una historia y no se leyó.
# en: b3b8493a
newerFormat =
    .title = Este enlace es más nuevo que esta página.
    .text = Tiene el formato { $version } y esta página lee el formato 1. Recarga para obtener la página más reciente.
# en: 5de49e2e
invalidField =
    .title = Este enlace no se puede leer.
    .text = Su campo { $field } no es válido. El enlace se alteró o no lo creó Highwater.
# en: 61b9bbd9
cannotDecompress =
    .title = Este navegador no puede descomprimir enlaces.
    .text = Los enlaces van comprimidos y este navegador no tiene DecompressionStream. Usa uno reciente.
# en: 33d24638
storyUnknown =
    .title = Aquí no hay ninguna historia llamada { $name }.
    .text = El enlace se creó con una versión que tiene esa historia.
# en: 126faf48
storyBroken = La historia de este enlace no se puede reproducir.
# en: 325c1608
otherResult = { $isSameVersion ->
    [true] Este enlace da un resultado distinto del que daba al crearse.
   *[false] Este enlace es de otra versión y da un resultado distinto.
}
# en: b0fcea02
otherVersion = Se creó con el motor { $made }; este es { $here }.
# en: bdcd684e
storyChanged = La historia ha cambiado desde entonces; se reproduce como es ahora.
# en: 211717ed
otherOutcome = El resultado en este momento difiere del guardado en el enlace, así que su autor vio otra cosa.
# en: 00b52bca
slowToPlay =
    .title = Este enlace tarda mucho en reproducirse.
    .text = Su ejecución es grande o larga, y calcularla puede llevar minutos. Puedes detenerla en cualquier momento.
