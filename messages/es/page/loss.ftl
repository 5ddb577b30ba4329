title = ¿Pueden mis ajustes perder un registro?
tabs =
    .stage = El clúster del escenario
    .paste = Mis ajustes
introduction = Highwater prueba fallos en copias del clúster, y busca el menor número que pierde un registro con ack.
pasteLabel = Propiedades de broker, topic y productor, o la salida de las herramientas de Kafka. El texto se queda en
    este navegador.
openFile = Abrir archivos
acks = acks del productor
asConfigured = El configurado
allowedFaults = Fallos que pueden ocurrir
kinds =
    .isolate = Corte de red
    .crash = Caída
    .power-loss = Corte de luz
    .lose-disk = Disco perdido
maxFaults = Máximo de fallos
search = Buscar
stop = Detener
progress = { $faults ->
    [1] Probando con { $faults } fallo. Ejecuciones hasta ahora: { $runs }.
   *[other] Probando con { $faults } fallos. Ejecuciones hasta ahora: { $runs }.
}
stopped = { $runs ->
    [1] Detenida tras { $runs } ejecución. La búsqueda está incompleta, así que no tiene respuesta.
   *[other] Detenida tras { $runs } ejecuciones. La búsqueda está incompleta, así que no tiene respuesta.
}
failed = La búsqueda no se pudo cargar o ha fallado: { $detail }
lossFound = { $count ->
    [1] Un registro con ack se pierde con { $count } fallo.
   *[other] Un registro con ack se pierde con { $count } fallos.
}
weakestCombination = De { $count } combinaciones de ajustes, ninguna pierde un registro con menos fallos.
play = Reproducirlo
storyTitle = Un registro perdido
notFound = No se encontró ninguna pérdida. Eso no es una demostración.
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } copia, { $settings }
   *[other] { $topic }: { $copies } copias, { $settings }
}
neverAcknowledged = En ninguna ejecución recibió el ack el registro, así que no había nada que perder.
refusesWrites = Con un broker caído, se rechazan las escrituras.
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
method = Cada ejecución envía un registro. Los fallos afectan a los brokers que tienen una copia, en cualquier orden,
    antes del envío o después de su ack. El clúster reacciona a cada uno, y los brokers vuelven en cualquier orden.
notTried = No probado: fallos en otros momentos, cortes de un solo enlace, fallos de clientes o de controladores
    separados, y otras latencias.
assumptions = Qué se supuso
faults =
    .isolate = El broker { $broker } queda incomunicado
    .crash = El broker { $broker } cae
    .power-loss = El broker { $broker } se queda sin luz
    .lose-disk = El broker { $broker } pierde su disco
