# en: 0cb9aff7
actions = Acciones
# en: 4161df93
moreActions = Más acciones
# en: ec2d0fb2
doesNotExist = Esto no existe en el momento mostrado. Ve a un momento en que exista.
# en: 602bbac5
needsEngine = Los detalles aparecerán cuando cargue el motor.
# en: 45aac10d
connections = Conexiones
# en: 232e8e27
connectionWith = con { NODE($node) }
# en: 4e2c0301
connection = Entre { NODE($from) } y { NODE($to) }
# en: 71a241d2
appliesOnlyTo = Solo { CAPITAL_NODE($nodes) }
# en: a8c416b6
selectMore =
    .label = Seleccionar otros también
    .help = La próxima acción se aplicará a todos.
# en: 8a8c9179
chooseMore = Ahora elige los demás.
# en: 011d9f06
actOnAll = Actuar sobre todos
# en: 4925f8bf
clearSelection = Quitar selección
# en: 8e66cf4e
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
# en: 6c25494e
addMember =
    .label = Añadir miembro de grupo
    .help = Los miembros de un grupo se reparten las particiones.
# en: 16d7604c
addTransactionalProducer =
    .label = Añadir productor transaccional
    .help = Envía registros y luego confirma o aborta.
# en: 3f2790b3
controllersLabel = Controladores (repite la historia)
# en: 09d59f17
quorum = { $combined ->
    [true] { $count } en los brokers
   *[false] { $count }
}
# en: 861f14f7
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
