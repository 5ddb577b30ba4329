# en: f898d03a
title = Cambiar la ejecución
# en: 212e3983
tabs =
    .settings = Ajustes
    .rules = Reglas de Kafka

# en: b2c1e406
search = Buscar ajustes
# en: 9663da26
noMatch = Ningún ajuste coincide.
# en: c6814181
notModelled = Kafka también tiene estos ajustes, pero no están modelados: { $names }
# en: 46a573e6
defaultOf = { $name } es el valor por defecto de los brokers para el ajuste de topic { $setting }.
# en: 38a81aeb
scopes =
    .all = Todos
    .topic = Topic
    .broker = Broker
    .controller = Controlador
    .producer = Productor
    .consumer = Consumidor
# en: 2cd584bc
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
# en: 4479b09a
staticNote = Se lee al arrancar, así que un cambio repite la historia.
# en: d323af69
isSet = fijado
# en: d8d3fa02
isPending = pendiente
# en: 61cbd84d
isUnapplied = sin aplicar
# en: de50ceb5
brokersDiffer = Los brokers difieren: { $values }.
# en: 6f91e943
defaultIs = Por defecto { $value }
# en: 9a2e2fbb
apply = Aplicar
# en: 4cfb9f71
applyAndRerun = Aplicar y repetir
# en: 474f2cb3
applyFromHere = Aplicar desde aquí
# en: 341e9d49
applyFromHereHint = Solo el modelo puede hacerlo. Kafka necesitaría un reinicio o un cliente nuevo.
# en: 4b1df4e1
resetToDefault = Restablecer
# en: e6c6e4cb
applied = { $name } vale ahora { $value }.
# en: 9143319e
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

# en: 8499b9d5
rulesIntroduction = Desactiva una regla de seguridad de Kafka para ver qué evita. Afecta a todos los procesos desde este
    momento.
# en: b97b268e
searchRules = Buscar reglas
# en: 2d11e903
noRuleMatches = Ninguna regla coincide.
# en: e6217564
source = desde { $since } · { $source }
# en: 414429d0
off = no
# en: 98166aab
on = sí
# en: 921c14fc
switchLabel = Regla { $name }

# en: 88654bef
storyIntroduction = Esta ejecución como texto, con tus acciones. Si ejecutas una versión editada, esta queda como rama.
# en: 86e85d90
text = Texto de la historia
# en: df6b96f4
run = Ejecutar
# en: 4252a30a
runKeys = Ctrl Enter
# en: b54ef3c1
revert = Descartar cambios
# en: 06b2e9f2
openFile = Abrir archivo…
# en: 8bf4c942
dropHint = Suelta el archivo para abrirlo.
# en: eba7c0d2
noErrors = Sin errores de sintaxis.
# en: 1f41c9d0
errorCount = { $count ->
    [1] 1 error
   *[other] { $count } errores
}
# en: 55d0bd99
runFailed = La ejecución falló:
# en: 7a854efb
errorLocation = línea { $line }, columna { $column }
# en: b61fb3fe
loadCurrentRun = Cargar la ejecución actual
# en: a4ceb60d
restoreDisplaced = Recuperar mi texto anterior
# en: ea668c2d
tooLarge = { $name } tiene { $bytes } bytes; el límite es { $most }.
# en: c2407c73
unreadable = No se pudo leer { $name }.
# en: cf49040e
fileLoaded = { $name } está cargado y aún no se ha ejecutado.
# en: e5450df4
defaultTitle = Una historia tuya
# en: 917902c0
suggestions = Sugerencias
# en: 2114e5db
suggestionsHint = Ctrl+Espacio salta aquí desde el texto.
# en: fe0694c9
syntaxHint = Cada línea es un comando, seguido de argumentos y opciones clave=valor.
# en: cd40e29a
isOnStage = Este texto ya está en el escenario.
