introduction = Highwater prueba fallos en un clúster simulado, y reproduce los mínimos que pierden un registro con ack.
replicationFactor = Factor de replicación
uncleanElection = Elección no limpia
remove = Quitar
paste = Pegar una configuración
pasteLabel = Propiedades de broker, topic y productor, o la salida de las herramientas de Kafka. El texto se queda en
    este navegador.
checkText = Comprobar este texto
openFile = Abrir archivos
useStage = Usar el clúster del escenario
more = Cliente, versión y fallos
producerClient = Cliente del productor
kafkaVersion = Versión de Kafka
allowedFaults = Tipos de fallo
kinds =
    .isolate = Corte de red
    .crash = Caída
    .power-loss = Corte de luz
    .lose-disk = Disco perdido
kindHints =
    .isolate = Solo los clientes llegan aún al broker.
    .crash = El proceso termina. Sus datos se conservan.
    .power-loss = Se pierde lo no volcado a disco.
    .lose-disk = Se pierden todos los datos del broker.
maxFaults = Máximo de fallos
badParameter = La dirección tiene { $given }; los valores válidos son { AND($valid) }.

searching = Buscando …
progress = { $faults ->
    [0] Probando ejecuciones sin fallos.
    [1] Probando con 1 fallo.
   *[other] Probando con { $faults } fallos.
}
lookingForFix = Se puede perder un registro. Buscando el menor cambio que lo evite.
noAnswer = No hay respuesta.
failed = La búsqueda no se pudo cargar o ha fallado: { $detail }
counted =
    .isolate = { $count ->
        [1] un corte de red
       *[other] { $count } cortes de red
    }
    .crash = { $count ->
        [1] una caída
       *[other] { $count } caídas
    }
    .power-loss = { $count ->
        [1] un corte de luz
       *[other] { $count } cortes de luz
    }
    .lose-disk = { $count ->
        [1] un disco perdido
       *[other] { $count } discos perdidos
    }
lost = Sí. Basta con { $failures }.
recommended = Estos son los ajustes recomendados.
recommendedAsAssumed = Si se cumplen los valores supuestos, estos son los ajustes recomendados.
stillLost = Aun así pueden perder un registro, con { $failures }.
causes =
    .never-appended = Con acks=0 el productor da el envío por bueno aunque ningún líder ha añadido el registro.
    .not-copied = El líder es sustituido antes de que su sucesor copie el registro.
    .deposed-leader = Un líder acepta el registro antes de saber que ha sido sustituido.
    .unclean-election = Una elección no limpia escoge una réplica no sincronizada.
    .last-known-leader = No se sabe de ninguna réplica completa, así que se elige al último líder conocido.
    .unflushed = El registro no se ha volcado a disco cuando se va la luz.
    .disk-lost = El registro desaparece con el disco perdido.
leadsWithout = Después, el broker { $broker } lidera sin el registro.
fewest = { $count ->
    [1] No hace falta un segundo fallo.
   *[other] La búsqueda no encontró ninguna forma con menos de { $count } fallos.
}
mayBeFewer = Algunas líneas no se entendieron, así que pueden bastar menos fallos.
notFound = { $most ->
    [1] No se encontró ninguna pérdida con un fallo.
   *[other] No se encontró ninguna pérdida con hasta { $most } fallos.
}
asAssumed = Eso depende de los valores supuestos de abajo.
noProof = Eso no es una demostración.
someRefuse = Estos ajustes también pueden rechazar escrituras: mira abajo.
inconclusive = No se sabe. No se encontró ninguna pérdida, pero las líneas de abajo pueden cambiarlo.
acceptsNothing = Estos ajustes no aceptan escrituras, así que no había nada que perder.

sources =
    .paste = De tu texto.
    .stage = Del clúster del escenario.
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } réplica, { $settings }
   *[other] { $topic }: { $copies } réplicas, { $settings }
}
weakestCombination = Es la más débil de { $count } combinaciones de ajustes. Las demás también pueden necesitar cambios.
linkHolds = El enlace solo lleva los ajustes del formulario, que son los de { $topic }.

play = Reproducir el ataque
steps = Los pasos del ataque
acts =
    .send = Se envía un registro
    .isolate = El broker { $broker } queda aislado
    .crash = El broker { $broker } cae
    .power-loss = El broker { $broker } pierde la luz
    .lose-disk = El broker { $broker } pierde su disco
    .start = El broker { $broker } arranca
    .reconnect = El broker { $broker } se reconecta
    .wait = El controlador reacciona
    .await-election = Vence el plazo de elección
asGiven = Con estos ajustes
withChange = Con { AND($changes) }
endsLost = Se pierde
endsKept = Se conserva
record =
    .unsent = El registro aún no se ha enviado.
    .unacknowledged = Aún sin ack.
    .acknowledged = Dado por escrito.
    .lost = Dado por escrito, pero perdido.
holders = { $count ->
    [0] Ningún broker lo tiene.
    [1] Solo lo tiene el broker { $brokers }.
   *[other] Lo tienen los brokers { AND($brokers) }.
}
open = Abrir esta ejecución
storyTitle = Un registro perdido
keptTitle = El mismo ataque, con otros ajustes

smallestChange = El menor cambio que lo detiene
beyondRecommended = Si también necesitas sobrevivir a esto
noFix = Ninguno de los cambios probados detiene este ataque: acks, el ISR mínimo, las elecciones no limpias, una réplica
    más y volcar cada registro a disco.
copy = Copiar
copied = Copiado
selected = Seleccionado
places =
    .acks = En la configuración de cada productor que escribe en el topic.
    .unclean = En la configuración del topic, que prevalece sobre el valor por defecto del clúster.
    .replicas = Para kafka-topics --create. Un topic existente necesita una reasignación (kafka-reassign-partitions).
    .minimum = En la configuración del topic. Comprueba antes que cada partición tiene { $value } réplicas
        sincronizadas, o sus escrituras se detendrán de inmediato.
    .flush = En la configuración del topic.
price = Su precio
writesStop = { $down ->
    [1] Las escrituras se detienen en cuanto cae un broker.
   *[other] Las escrituras se detienen con { $down } de los { $copies } brokers caídos.
}
before = Antes, con { $down }.
asBefore = Eso no cambia.
costs =
    .acks = Cada escritura espera a todas las réplicas sincronizadas.
    .replicas = Cada registro se guarda en { $value } brokers.
    .flush = Cada escritura espera al disco. La documentación de Kafka recomienda la replicación en su lugar.
retriesUntil = Aquí el productor espera su ack hasta el paso { $step }.
leaderlessUntil = La partición no tiene líder hasta el paso { $step }.
remainingRisk = Qué puede pasar todavía
remaining = { $count ->
    [1] Un fallo aún puede perder un registro: { $failures }.
   *[other] { $count } fallos aún pueden perder un registro: { $failures }.
}
applyChange = Comprobar los nuevos ajustes

tried = Qué se probó
neverAcknowledged = En ninguna ejecución recibió el ack el registro, así que no había nada que perder.
refusesWrites = Con un broker caído, se rechazan las escrituras.
searchSummary = { $runs ->
    [1] { $runs } ejecución
   *[other] { $runs } ejecuciones
} con hasta { $most ->
    [1] { $most } fallo
   *[other] { $most } fallos
} ({ AND($kinds) }), que alcanzaron { $states ->
    [1] { $states } estado distinto
   *[other] { $states } estados distintos
}.
method = Cada ejecución envía un registro. Los brokers con una réplica fallan en cualquier orden, antes del envío o
    después de su ack. El clúster reacciona a cada fallo, y los brokers vuelven en cualquier orden.
notTried = No probado: fallos en otros momentos, cortes de un solo enlace, fallos de clientes o de controladores
    separados, comandos de un operador y otras latencias.
software = El clúster ejecuta Kafka { $kafka } en modo KRaft, y empieza con todas las réplicas sincronizadas. El cliente
    del productor es { $client }.
tryMore = Probar hasta { $most } fallos

levelTitle = Ajustes que aguantan
task = Elige ajustes que no pierdan ningún registro con ack con hasta tres fallos: cortes de red cualesquiera y un disco
    perdido. Además, las escrituras deben seguir con cualquier broker caído.
levelLost = Aún no. Un registro se pierde con { $failures }.
levelRejectsWrites = Aún no. No se perdió nada, pero estos ajustes rechazan las escrituras con un broker caído.
solved = Resuelto. La búsqueda no encontró pérdidas, y las escrituras siguen con un broker caído.
closingRemark = Con dos réplicas sincronizadas en cada ack, un disco perdido deja una que puede liderar. Si hay también
    caídas, tres fallos rompen incluso estos ajustes.
tryAllFailures = Ver ese ataque
finish = Terminar el curso
