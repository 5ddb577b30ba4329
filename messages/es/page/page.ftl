documentTitle = Highwater: cómo mantiene Apache Kafka las copias de una partición
name = Highwater
playgroundLabel = Highwater: { $story }
close = Cerrar
navigation = Navegación principal
freePlay = Modo libre
learn = Aprender
stories = Historias
yourCluster = Tu clúster
share = Compartir
tools = Menú
produce = Producir
cluster = Clúster
clusterActions = Acciones sobre el clúster
settings = Ajustes
console = Consola
ledger = Balance
whatIf = ¿Y si …?
metrics = Métricas
findLoss = ¿Pueden mis ajustes perder un registro?
storyText = Texto de la historia
help = Ayuda
layers = También en el escenario
idleMessages = latidos y fetches vacíos
diskLayer = lo volcado a disco
loadingEngine = { $acts ->
    [0] Cargando el motor…
    [1] Cargando el motor… Tu acción lo espera.
   *[other] Cargando el motor… { $acts } acciones lo esperan.
}
computingRun = Calculando la ejecución…
stopComputing = Parar
cannotPlayEmbed = Este ejemplo no se puede reproducir
notKafka = Esto ya no es Kafka.
rulesOff = { COUNT($names) ->
    [1] La regla { $names } está desactivada.
   *[other] Reglas desactivadas: { $names }.
}
openRules = Reglas
changedStoryTitle = { $title }, con cambios
untitled = Un clúster de Kafka simulado.
nextStep = Siguiente
next = Sigue: { $what }
skipTo = Saltar a: { $what }
tryThis = Prueba: { $what }
nextStory = Otra historia
nextLevel = Siguiente nivel
playOn = Seguir
letItCopy = Dejar copiar
changesButton = Qué cambió ({ $count })
changesTitle = Qué cambió desde tu acción, primero lo más importante
showAllBrokers = Se omiten los brokers sin copia. Ver los { $count }
viewSwitches =
    .overview = Particiones
    .internals = Interior
viewSwitchHints =
    .overview = Todas las réplicas de cada broker, para elegir qué muestra el escenario
    .internals = Lo que el líder sabe de cada seguidor, el lag de metadatos y todos los mensajes
startOver = De nuevo
undo = Deshacer
details = Detalles
closeDetails = Cerrar los detalles
openInFull = Abrir completo
sidePanel = Explicación y acciones
tabs =
    .happened = Eventos
    .why = Por qué
    .inspector = Inspector
    .produce = Producir
changedUntitledStory = Una historia, con cambios
