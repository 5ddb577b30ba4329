# en: 2294afcf
title = Aprende cómo guarda Kafka un registro
# en: 6efec12b
introduction = Mira una historia y predice su resultado. Luego inténtalo tú. Todos los niveles están abiertos.
# en: 61a427ae
start = Empezar: { $title }
# en: a55e1c60
resume = Continuar: { $title }
# en: fe6f5eb5
doneCount = { $done } de { $all } hechos
# en: 505b0f4b
kinds =
    .story = Historia
    .challenge = Reto
    .design = Diseña contra un atacante
    .search = Tus ajustes contra la búsqueda
# en: 7fe7ad57
predict = Mira y predice
# en: 150d1c44
isDone = Hecho
# en: d20b9c71
solvedIn = { $moves ->
    [1] Resuelto en 1 jugada
   *[other] Resuelto en { $moves } jugadas
}
# en: d3d2d2d5
predicted = { $right } de { $all } acertadas
# en: 96d206cf
levelNumber = Capítulo { $chapter }, nivel { $level } de { $levels }
# en: 846f170b
route = La ruta principal
# en: 347d4bdf
routeSummary = Lo esencial, en el orden del ensayo. Empieza aquí.
# en: 62e5a413
routeLevelNumber = Ruta principal: { $level } de { $levels }
# en: d4b3d5a2
byChapter = Los { $levels } niveles, por capítulos
# en: 79bfae7f
routeEnd = Esa era la ruta principal
# en: 8e6156cd
afterRoute = Los capítulos tienen más sobre consumidores, operación y elecciones.
# en: 133b4c6a
readEssay = ¿Prefieres leer? El ensayo trata lo mismo.
# en: 0d4c7fe3
levels = Niveles
# en: 7df87a06
previous = Nivel anterior
# en: 3ccda629
skip = Saltar al siguiente nivel
# en: d8c987f1
unknownLevel = El curso no tiene ningún nivel llamado { $name }.
# en: dd591b12
storedLocally = Tu progreso y tus soluciones solo se guardan en este navegador.
# en: fb6ad1d9
notStored = Un simulador incrustado no guarda nada. Tu progreso dura hasta que salgas de esta página.
# en: 28f6597e
moveProgress = Pasar a otro navegador
# en: 77fc9bd7
linkLabel = Abre allí este enlace. Añade tu progreso al que tenga ese navegador.
# en: defde992
progressAdded = { $count ->
    [1] Se añadió el progreso del enlace: hay 1 nivel más hecho.
   *[other] Se añadió el progreso del enlace: hay { $count } niveles más hechos.
}
# en: de2f9614
badLink =
    .damaged = El enlace con tu progreso está dañado, quizá cortado. No se cambió nada. Cópialo de nuevo, entero.
    .newer = El enlace con tu progreso viene de un Highwater más nuevo. No se cambió nada.
# en: 9371e95e
storageProblems =
    .damaged = El progreso guardado en este navegador está dañado. Se deja como está, y el nuevo no se guarda.
    .newer = El progreso de este navegador lo guardó un Highwater más nuevo. Se deja como está, y el nuevo no se guarda.
    .refused = Este navegador se niega a guardar tu progreso. Dura hasta que salgas de esta página.
# en: c184dcf1
backUp = Hacer una copia y volver a guardar
# en: f943b31e
chapter = Capítulo { $number }: { $title }
# en: dea2a357
keep = Tres cosas para recordar
# en: 4696807d
comesNext = En el próximo capítulo: { $summary }
# en: 396473f3
nextChapter = Al capítulo { $number }: { $title }
# en: e8c24dbe
tryFreely = Pruébalo en el modo libre
# en: 822d4901
allLevels = Todos los niveles
# en: 239c952d
checkCluster = Revisa tu propio clúster
# en: ce7d55ca
takeHome = Los ajustes que conviene llevarse
# en: e6816bd0
settings =
    .copies = En cada topic. Puede faltar un broker, y quedan dos copias.
    .minimum = En cada topic. El valor por defecto de Kafka es 1, con el que acks=all puede significar una sola copia.
    .unclean = En cada topic, y es el valor por defecto. Una réplica sin todos los registros confirmados no toma el relevo.
    .acks = En cada productor, y es el valor por defecto. Espera a todas las réplicas sincronizadas.
    .idempotence = En cada productor, y es el valor por defecto. Un reintento no se guarda dos veces.
    .racks = En cada broker: su zona. Kafka reparte entonces las copias de los topics nuevos entre las zonas.
# en: 8e785e10
backToEssay = ← Volver al ensayo

# en: c8fe1f76
prediction = Predice
# en: 3e690478
numbered = Predice: pregunta { $number } de { $all }
# en: b0507cea
beforeQuestion = La historia se detiene antes de un resultado y pregunta qué esperas.
# en: 82b0124f
chooseHint = Elige una, o sigue sin elegir.
# en: a30c9757
watchHint = Sigue, y la ejecución lo mostrará.
# en: 3c18d532
right = La ejecución muestra que acertaste.
# en: 6f7af021
wrong = La ejecución fue por otro camino.
# en: 68d0a269
unanswered = Esto es lo que mostró la ejecución.
# en: caf4a7ef
rightAnswerPrefix = Lo que pasó:
# en: eb8c2b67
ownAnswerPrefix = Tu respuesta:

# en: 19b30701
goal = Meta
# en: c48634a2
goalStates =
    .holds = Se cumple:
    .open = Aún no:
    .broken = Incumplido:
# en: f2ee518a
moves = Tus jugadas
# en: cee5d697
moveCount = { $moves ->
    [0] Aún sin jugadas.
    [1] Llevas 1 jugada.
   *[other] Llevas { $moves } jugadas.
}
# en: c312c920
challengeSolvedIn = { $moves ->
    [1] Resuelto en 1 jugada.
   *[other] Resuelto en { $moves } jugadas.
}
# en: 916ea57c
fewest = Se puede en { $moves }.
# en: 925367c9
bestKnown = La mejor marca conocida es { $moves }.
# en: f1718c27
isFewest = No se conoce un camino más corto.
# en: 91f95a59
solutionWasShown = Meta alcanzada. Una solución mostrada no cuenta: empieza de nuevo para resolverlo tú.
# en: cfb26f31
time = Tiempo
# en: 14790aee
timeIsPaused = El tiempo está parado hasta que lo dejes correr.
# en: 5c5e4257
beforeTest = Haz tus jugadas y luego ponlas a prueba.
# en: 1c1e89fa
nothingHappens = En el próximo minuto solo hay latidos y fetches vacíos. Haz una jugada, o espera.
# en: 3649c03c
moveUnavailable = Esa jugada está agotada, o ahora no es posible. Un broker tarda unos segundos en apagarse o arrancar.
# en: 6bbea6aa
oneStep = Un paso
# en: 484c7fc9
letItRun = Dejar correr
# en: 1732991d
pause = Parar
# en: cfc58872
wait = Esperar
# en: 804bf536
waitFor = Esperar { DURATION($micros) }
# en: e2561402
elapsed = { $seconds } s
# en: 610d5e55
startTest = Ponerlo a prueba
# en: 1e9d2717
hint = Dame una pista
# en: ae98775f
anotherHint = Otra pista
# en: c524c3e8
showSolution = Ver una solución
# en: eeb10425
replayOwnSolution = Ver mi solución
# en: 0deac7c2
solution = Una solución
# en: a70f5d95
tryAgain = Intentarlo de nuevo
# en: 862e29a5
solutionIsOutdated = Este reto ha cambiado, y tu solución guardada ya no lo resuelve. Sigue marcado como hecho.
# en: 09316063
outcomes =
    .failed = Este intento ya no puede alcanzar el objetivo.
    .rests = Aún no. Haz o deshaz una jugada: esperar no sirve.
    .unknown = Aún no. Esta ejecución tiene demasiada actividad para mirar lejos, así que con más tiempo podría cambiar.
# en: 635ea758
whatHappened = Qué pasó
# en: 5ac7110e
notMet = No se cumple: «{ $goal }».
# en: f9380a7b
earlier = A los { $seconds } s:
# en: 85bed4cb
nothingSent = No se ha enviado ningún registro nuevo.
# en: faf36ff9
leads = El broker { $broker } lidera { $partition }.
# en: 7f06788c
nobodyLeads = Nadie lidera { $partition }.
# en: 7c6a3579
notItsTurn = No le tocaba al broker { $broker }: una elección toma el primero sincronizado de la lista.
# en: 863c65f8
watchSlowly = Verlo despacio
# en: 882f4179
askWhy = Todas las causas
# en: 576cdcb0
unmadeMove = No has hecho la jugada «{ $move }».
# en: 6d6dc198
ownSolutionWasReplayed = Objetivo alcanzado. Esa era tu propia solución.
# en: 3bce5e25
mistakes =
    .harmful = «{ $move }» fue el error: sin esa jugada, este intento gana.
    .wrongChoice = «{ $move }» fue el error: con otra jugada en su lugar, este intento gana.
    .breaksRule = «{ $move }» fue un error.
    .tooEarly = «{ $move }» llegó demasiado pronto: más tarde, gana.
    .tooLate = «{ $move }» llegó demasiado tarde: tras una espera más corta, gana.
    .notAtOnce = «{ $move }» llegó demasiado tarde: gana si la haces de inmediato, antes de dejar pasar el tiempo.
    .unprepared = «{ $move }» llegó demasiado pronto: antes hace falta otra jugada.
    .unfinished = Tras «{ $move }» pasó demasiado tiempo: la siguiente jugada tiene que llegar antes.
    .needless = «{ $move }» no hace falta para ganar.
    .incomplete = Ninguna jugada ha sido un error hasta ahora, pero el objetivo pide más.
# en: 2159d432
brokenRule = Rompió la regla «{ $goal }».

# en: 12b145ef
designTitle = Tu diseño
# en: 59ceb922
option = { $text } · coste { $cost }
# en: 07d313ac
budget = Coste: { $cost } de un máximo de { $budget }
# en: a05901f3
attack = Ataca mi diseño
# en: 2ffdcef8
searching = Buscando …
# en: 0f9daeb8
attackerMoves = Las jugadas del atacante, hasta { $presses } seguidas
# en: e26c92a6
shortest = El ataque más corto:
# en: 80461c27
playAgain = Repetir el ataque
# en: c18a11cb
timePasses = Pasa el tiempo, hasta que se celebra cualquier elección pendiente.
# en: b1b46281
chosenOption = “{ $headline }: { $text }”
# en: fccf8798
blamed = { $count ->
    [1] Tu elección { AND($choices) } permitió este ataque.
   *[other] Tus elecciones { AND($choices) } permitieron este ataque. Cambiar una de ellas lo detiene.
}
# en: d7e71e88
noSingleChoice = Ningún cambio único dentro del presupuesto basta. Cambia dos o más opciones.
# en: ff2f66b2
held = Tu diseño resiste.
# en: a471e6dc
searched = La búsqueda probó las { $runs } secuencias de hasta { $presses } jugadas del atacante, y nada más.
