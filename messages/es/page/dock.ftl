# en: 467487a1
title = Examinar
# en: 8ae94be1
close = Cerrar el panel
# en: 2e852067
tabs =
    .happened = Eventos
    .why = Por qué
    .inspector = Selección
    .internals = Interior
    .ledger = Balance
    .metrics = Métricas
    .produce = Producir
    .console = Consola
    .story = Texto
    .change = Cambiar
# en: f190d7d2
layers = También en el escenario
# en: 221e49a5
layerNames =
    .internals = el interior, al salir de esta pestaña
    .idle-messages = latidos y fetches vacíos
    .disk-layer = lo volcado a disco
    .overview = una vista de todas las particiones
# en: 3423dfeb
changeHints =
    .cluster = Añade topics, clientes o controladores, convoca una elección, divide la red.
    .settings = Configura topics, brokers y clientes, o desactiva una regla de seguridad.
    .whatIf = Repite esta ejecución con un ajuste distinto, una junto a la otra.
    .findLoss = Busca los mínimos fallos que pierden un registro confirmado.
