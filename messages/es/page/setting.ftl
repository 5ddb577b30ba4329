# en: b2c1e406
search = Buscar ajustes
# en: 9d5f47ea
noMatch = Ningún ajuste coincide.
# en: 35722a2d
notModelled = Kafka también tiene estos ajustes, pero no están modelados: { $names }
# en: 6c5e127c
defaultOf = { $name } es el valor por defecto de los brokers para el ajuste de topic { $setting }.
# en: 38a81aeb
scopes =
    .all = Todos
    .topic = Topic
    .broker = Broker
    .controller = Controlador
    .producer = Productor
    .consumer = Consumidor
# en: 52effdda
scopeSelector = Mostrar los ajustes de
# en: 9e9d1089
ownerSelector =
    .topic = Qué topic
    .broker = Qué broker
    .controller = Qué controlador
    .producer = Qué productor
    .consumer = Qué consumidor
# en: b6d7e022
noOwner =
    .topic = No hay ningún topic.
    .broker = No hay ningún broker.
    .controller = No hay ningún controlador.
    .producer = No hay ningún productor.
    .consumer = No hay ningún consumidor.
# en: c5104da1
moreSettings =
    .topic = { $count } ajustes más de topic
    .broker = { $count } ajustes más de broker
    .controller = { $count } ajustes más de controlador
    .producer = { $count } ajustes más de productor
    .consumer = { $count } ajustes más de consumidor
# en: 2eb1d685
dynamicNote = Los cambios se aplican al clúster en marcha.
# en: 83961ecd
staticNote = Se lee al arrancar, así que un cambio repite la historia.
# en: d323af69
isSet = fijado
# en: ccc7c7fc
brokersDiffer = Los brokers difieren: { $values }.
# en: 6f91e943
defaultIs = Por defecto { $value }
# en: 9a2e2fbb
apply = Aplicar
# en: 4cfb9f71
applyAndRerun = Aplicar y repetir
# en: 474f2cb3
applyFromHere = Aplicar desde aquí
# en: d890d59e
applyFromHereHint = Solo el modelo puede hacerlo. Kafka necesitaría un reinicio o un cliente nuevo.
# en: 4b1df4e1
resetToDefault = Restablecer
# en: e6c6e4cb
applied = { $name } vale ahora { $value }.
# en: 09751d93
pending = El cambio va camino del controlador y se aplicará cuando siga la ejecución.
# en: 3f908dbc
wasRerun = { $isChecked ->
    [true] La historia se repitió con el nuevo { $name }. La ejecución anterior queda como rama.
   *[false] La historia se repitió con el nuevo { $name }, sin sus líneas expect, que ya no se cumplen. La ejecución
        anterior queda como rama.
}
# en: b4eebf3a
rerunWithoutActs = Repetir sin mis acciones
# en: 4ae9077b
openInEditor = Abrir en el editor
# en: 229da3ea
emptyByDefault = Vacío por defecto
# en: fc580a6a
wasReset = { $name } volvió a su valor por defecto.
# en: 3b969c04
atLeast = al menos { $least }
# en: c2b5c9b6
range = de { $least } a { $most }
# en: e6e066f6
clusterDefault = valor del clúster
# en: 965ed0d4
allBrokers = todos los brokers
