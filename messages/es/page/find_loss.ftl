# en: e989fe91
introduction = Highwater prueba fallos en un clúster simulado, y reproduce los mínimos que pierden un registro con ack.
# en: 1ac9680f
replicationFactor = Factor de replicación
# en: 19f68b9e
uncleanElection = Elección no limpia
# en: b9a87264
remove = Quitar
# en: 239c320d
paste = Pegar una configuración
# en: e72b8ac8
pasteLabel = Propiedades de broker, topic y productor, o la salida de las herramientas de Kafka. El texto se queda en
    este navegador.
# en: 7c258d53
checkText = Comprobar este texto
# en: ef7e89a3
openFile = Abrir archivos
# en: ddec2733
useStage = Usar el clúster del escenario
# en: 75bafe7a
more = Cliente, versión y fallos
# en: bd09e768
producerClient = Cliente del productor
# en: 037471db
kafkaVersion = Versión de Kafka
# en: 342055fa
allowedFaults = Tipos de fallo
# en: c5ca8cfc
kinds =
    .isolate = Corte de red
    .crash = Caída
    .power-loss = Corte de luz
    .lose-disk = Disco perdido
# en: 96c2f2e2
kindHints =
    .isolate = Solo los clientes llegan aún al broker.
    .crash = El proceso termina. Sus datos se conservan.
    .power-loss = Se pierde lo no volcado a disco.
    .lose-disk = Se pierden todos los datos del broker.
# en: 0840ace6
maxFaults = Máximo de fallos
# en: dba60d77
badParameter = La dirección tiene { $given }; los valores válidos son { AND($valid) }.

# en: 2ffdcef8
searching = Buscando …
# en: 43bcd736
progress = { $faults ->
    [0] Probando ejecuciones sin fallos.
    [1] Probando con 1 fallo.
   *[other] Probando con { $faults } fallos.
}
# en: 3004e512
lookingForFix = Se puede perder un registro. Buscando el menor cambio que lo evite.
# en: d9565186
noAnswer = No hay respuesta.
# en: b46a03a6
failed = La búsqueda no se pudo cargar o ha fallado: { $detail }
# en: a268e9c7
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
# en: 7d998337
lost = Sí. Se pierde un registro con { $failures }.
# en: 96bc3f3c
recommended = Estos son los ajustes recomendados.
# en: 64807b0b
recommendedAsAssumed = Si se cumplen los valores supuestos, estos son los ajustes recomendados.
# en: 5a67c4ed
stillLost = Aun así pueden perder un registro.
# en: 7a12bcea
itTakes = Basta con { $failures }.
# en: 0af2ed71
onlyKinds = Solo se probaron estos tipos de fallo: { AND($kinds) }.
# en: b352eaf7
causes =
    .never-appended = Con acks=0 el productor da el envío por bueno aunque ningún líder ha añadido el registro.
    .not-copied = El líder es sustituido antes de que su sucesor copie el registro.
    .deposed-leader = Un líder acepta el registro antes de saber que ha sido sustituido.
    .unclean-election = Una elección no limpia escoge una réplica no sincronizada.
    .last-known-leader = No se sabe de ninguna réplica completa, así que se elige al último líder conocido.
    .unflushed = Un broker pierde el registro sin volcar cuando se le va la luz.
    .disk-lost = Un broker pierde el registro junto con su disco.
# en: c2a3ac37
leadsWithout = Después, el broker { $broker } lidera sin el registro.
# en: 7186f74d
fewest = { $count ->
    [1] No hace falta un segundo fallo.
   *[other] La búsqueda no encontró ninguna forma con menos de { $count } fallos.
}
# en: d1637166
mayBeFewer = Algunas líneas no se entendieron, así que pueden bastar menos fallos.
# en: 78b2d0ad
notFound = { $most ->
    [1] No se encontró ninguna pérdida con un fallo.
   *[other] No se encontró ninguna pérdida con hasta { $most } fallos.
}
# en: 903e86be
asAssumed = Eso depende de los valores supuestos de abajo.
# en: 853d033b
noProof = Eso no es una demostración.
# en: 473364d9
someRefuse = Estos ajustes también pueden rechazar escrituras: mira abajo.
# en: 6cecfdb0
inconclusive = No se sabe. No se encontró ninguna pérdida, pero las líneas de abajo pueden cambiarlo.
# en: 0fef234e
acceptsNothing = Estos ajustes no aceptan escrituras, así que no había nada que perder.

# en: fa65ae29
sources =
    .paste = De tu texto.
    .stage = Del clúster del escenario.
# en: aa1ec119
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } réplica, { $settings }
   *[other] { $topic }: { $copies } réplicas, { $settings }
}
# en: 7b5c0bf9
weakestCombination = Es la más débil de { $count } combinaciones de ajustes. Las demás también pueden necesitar cambios.
# en: d7031b45
linkHolds = El enlace solo lleva los ajustes del formulario, que son los de { $topic }.

# en: 13c9c3ed
play = Reproducir el ataque
# en: f76c8134
steps = Los pasos del ataque
# en: fa336986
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
# en: b7061f12
asGiven = Con estos ajustes
# en: ee22f511
withChange = Con { AND($changes) }
# en: 264362de
endsLost = Se pierde
# en: da5dfbe8
endsKept = Se conserva
# en: 8a1f3770
record =
    .unsent = El registro aún no se ha enviado.
    .unacknowledged = Aún sin ack.
    .acknowledged = Dado por escrito.
    .lost = Dado por escrito, pero perdido.
# en: d984fcb4
holders = { $count ->
    [0] Ningún broker lo tiene.
    [1] Solo lo tiene el broker { $brokers }.
   *[other] Lo tienen los brokers { AND($brokers) }.
}
# en: 27c3a1c5
open = Abrir esta ejecución
# en: 1a3728cf
doomed = Las réplicas que aún lo tienen lo truncarán.
# en: 6ac2f00a
storyTitle = Un registro perdido
# en: 42510c50
keptTitle = El mismo ataque, con otros ajustes

# en: b6a086a0
smallestChange = El menor cambio que lo detiene
# en: a583385a
beyondRecommended = Si también necesitas sobrevivir a esto
# en: 2362149d
noFix = Ninguno de los cambios probados detiene este ataque: acks, el ISR mínimo, las elecciones no limpias, una réplica
    más y volcar cada registro a disco.
# en: 0cf1f1f2
copy = Copiar
# en: 5038accc
copied = Copiado
# en: 32850611
selected = Seleccionado
# en: 5ae52959
places =
    .acks = En la configuración de cada productor que escribe en el topic.
    .unclean = En la configuración del topic, que prevalece sobre el valor por defecto del clúster.
    .replicas = Para kafka-topics --create. Un topic existente necesita una reasignación (kafka-reassign-partitions).
    .minimum = En la configuración del topic. Comprueba antes que cada partición tiene { $value } réplicas
        sincronizadas, o sus escrituras se detendrán de inmediato.
    .flush = En la configuración del topic.
# en: 23f7db03
price = Su precio
# en: 2f741f64
writesStop = { $down ->
    [1] Las escrituras se detienen en cuanto cae un broker.
   *[other] Las escrituras se detienen con { $down } de los { $copies } brokers caídos.
}
# en: 121eb13c
before = Antes, con { $down }.
# en: ceba8a7a
asBefore = Eso no cambia.
# en: fb519057
costs =
    .acks = Cada escritura espera a todas las réplicas sincronizadas.
    .replicas = Cada registro se guarda en { $value } brokers.
    .flush = Cada escritura espera al disco. La documentación de Kafka recomienda la replicación en su lugar.
# en: 171c44de
retriesUntil = Aquí el productor espera su ack hasta el paso { $step }.
# en: dbbad206
leaderlessUntil = La partición no tiene líder hasta el paso { $step }.
# en: 777dcb10
remainingRisk = Qué puede pasar todavía
# en: 3544b66d
remaining = { $count ->
    [1] Un fallo aún puede perder un registro: { $failures }.
   *[other] { $count } fallos aún pueden perder un registro: { $failures }.
}
# en: d7adfcf4
applyChange = Comprobar los nuevos ajustes

# en: 63e83044
tried = Qué se probó
# en: e012ae37
neverAcknowledged = En ninguna ejecución recibió el ack el registro, así que no había nada que perder.
# en: 332276cb
refusesWrites = Con un broker caído, se rechazan las escrituras.
# en: 5f5f1078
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
# en: 90cff838
method = Cada ejecución envía un registro. Los brokers con una réplica fallan en cualquier orden, antes del envío o
    después de su ack. El clúster reacciona a cada fallo, y los brokers vuelven en cualquier orden.
# en: 77f76021
notTried = No probado: fallos en otros momentos, cortes de un solo enlace, fallos de clientes o de controladores
    separados, comandos de un operador y otras latencias.
# en: ab7431c4
software = El clúster ejecuta Kafka { $kafka } en modo KRaft, y empieza con todas las réplicas sincronizadas. El cliente
    del productor es { $client }.
# en: a01b3269
tryMore = Probar hasta { $most } fallos

# en: 78689921
levelTitle = Ajustes que aguantan
# en: 4f1f57eb
task = Elige ajustes que no pierdan ningún registro con ack con hasta tres fallos: cortes de red cualesquiera y un disco
    perdido. Además, las escrituras deben seguir con cualquier broker caído.
# en: 0a00ca97
levelLost = Aún no. Un registro se pierde con { $failures }.
# en: 4979ed0a
levelRejectsWrites = Aún no. No se perdió nada, pero estos ajustes rechazan las escrituras con un broker caído.
# en: d6464979
solved = Resuelto. La búsqueda no encontró pérdidas, y las escrituras siguen con un broker caído.
# en: 49b75c78
closingRemark = Con dos réplicas sincronizadas en cada ack, un disco perdido deja una que puede liderar. Si hay también
    caídas, tres fallos rompen incluso estos ajustes.
# en: 0ab8fec4
tryAllFailures = Ver ese ataque
# en: 9b0082c5
finish = Terminar el curso
