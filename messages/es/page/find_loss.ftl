# en: 2db8166c
title = ¿Pueden mis ajustes perder un registro?
# en: 0e8b30c4
tabs =
    .stage = El clúster del escenario
    .paste = Mis ajustes
# en: 11f610ba
introduction = Highwater prueba fallos en copias del clúster, y busca el menor número que pierde un registro con ack.
# en: 7460a09b
pasteLabel = Propiedades de broker, topic y productor, o la salida de las herramientas de Kafka. El texto se queda en
    este navegador.
# en: ef7e89a3
openFile = Abrir archivos
# en: a50741f5
acks = acks del productor
# en: 7d761d7d
asConfigured = El configurado
# en: de06a55d
allowedFaults = Fallos que pueden ocurrir
# en: c5ca8cfc
kinds =
    .isolate = Corte de red
    .crash = Caída
    .power-loss = Corte de luz
    .lose-disk = Disco perdido
# en: b752c1af
maxFaults = Máximo de fallos
# en: 2d003201
search = Buscar
# en: f4a1cabd
stop = Detener
# en: 3154305e
progress = { $faults ->
    [1] Probando con { $faults } fallo. Ejecuciones hasta ahora: { $runs }.
   *[other] Probando con { $faults } fallos. Ejecuciones hasta ahora: { $runs }.
}
# en: 52852f9d
stopped = { $runs ->
    [1] Detenida tras { $runs } ejecución. La búsqueda está incompleta, así que no tiene respuesta.
   *[other] Detenida tras { $runs } ejecuciones. La búsqueda está incompleta, así que no tiene respuesta.
}
# en: eda76d0d
failed = La búsqueda no se pudo cargar o ha fallado: { $detail }
# en: c66d678a
lossFound = { $count ->
    [1] Un registro con ack se pierde con { $count } fallo.
   *[other] Un registro con ack se pierde con { $count } fallos.
}
# en: 7bde8185
weakestCombination = De { $count } combinaciones de ajustes, ninguna pierde un registro con menos fallos.
# en: 82bad72e
play = Reproducirlo
# en: 6ac2f00a
storyTitle = Un registro perdido
# en: 874adbd9
notFound = No se encontró ninguna pérdida. Eso no es una demostración.
# en: 8df8c90d
notFoundAsAssumed = No se encontró ninguna pérdida, si se cumplen los valores supuestos de abajo. Eso no es una
    demostración.
# en: 0afaf598
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } copia, { $settings }
   *[other] { $topic }: { $copies } copias, { $settings }
}
# en: 85e4ae4a
neverAcknowledged = En ninguna ejecución recibió el ack el registro, así que no había nada que perder.
# en: df0af780
refusesWrites = Con un broker caído, se rechazan las escrituras.
# en: ab40e302
searchSummary = Probado: { $runs ->
    [1] { $runs } ejecución
   *[other] { $runs } ejecuciones
} con hasta { $most ->
    [1] { $most } fallo
   *[other] { $most } fallos
} ({ AND($kinds) }), que alcanzaron { $states ->
    [1] { $states } estado distinto
   *[other] { $states } estados distintos
}.
# en: a8a5765b
method = Cada ejecución envía un registro. Los fallos afectan a los brokers que tienen una copia, en cualquier orden,
    antes del envío o después de su ack. El clúster reacciona a cada uno, y los brokers vuelven en cualquier orden.
# en: 2b990f79
notTried = No probado: fallos en otros momentos, cortes de un solo enlace, fallos de clientes o de controladores
    separados, y otras latencias.
# en: 08dc823c
assumptions = Qué se supuso
# en: 089607cb
faults =
    .isolate = El broker { $broker } queda incomunicado
    .crash = El broker { $broker } cae
    .power-loss = El broker { $broker } se queda sin luz
    .lose-disk = El broker { $broker } pierde su disco
# en: c3ebc242
inconclusive = No se sabe: no se encontró ninguna pérdida, pero las líneas de arriba pueden cambiarlo.
# en: 8326938f
kafkaVersion = Versión de Kafka
# en: 0287bd15
producerClient = Cliente del productor

# en: 78689921
levelTitle = Ajustes que aguantan
# en: 9a4a4da7
levelTabs =
    .level = Tus ajustes
# en: a4d5b0c2
task = Elige ajustes para tres brokers. La búsqueda intenta luego perder un registro con ack con hasta tres fallos:
    cortes de red cualesquiera y un disco perdido. Además, las escrituras deben seguir con cualquier broker caído.
# en: 6486b3fc
copies = Copias
# en: cc2d8051
startSearch = Intentar romperlos
# en: bf479aec
levelRejectsWrites = Aún no. No se perdió nada, pero estos ajustes rechazan las escrituras con un broker caído.
# en: fdf66e3b
solved = Resuelto. La búsqueda no encontró pérdidas, y las escrituras siguen con un broker caído.
# en: ed16450d
closingRemark = Con dos copias sincronizadas en cada ack, un disco perdido deja una que puede liderar. Si hay también
    caídas, tres fallos rompen incluso estos ajustes: pruébalo en Examinar › Cambiar, “¿Pueden mis ajustes perder un registro?”.
# en: 9b0082c5
finish = Terminar el curso
