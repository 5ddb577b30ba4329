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
# en: 86c5b29d
solvedIn = { $moves ->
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
# en: 4af7e784
mistakes =
    .harmful = «{ $move }» fue el error: sin esa jugada, este intento gana.
    .wrongChoice = «{ $move }» fue el error: con otra jugada en su lugar, este intento gana.
    .breaksRule = «{ $move }» fue un error.
    .tooEarly = «{ $move }» llegó demasiado pronto: más tarde, gana.
    .tooLate = «{ $move }» llegó demasiado tarde: tras una espera más corta, gana.
    .unprepared = «{ $move }» llegó demasiado pronto: antes hace falta otra jugada.
    .unfinished = Tras «{ $move }» pasó demasiado tiempo: la siguiente jugada tiene que llegar antes.
    .needless = «{ $move }» no hace falta para ganar.
    .incomplete = Ninguna jugada ha sido un error hasta ahora, pero el objetivo pide más.
# en: 2159d432
brokenRule = Rompió la regla «{ $goal }».
