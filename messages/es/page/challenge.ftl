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
# en: 99f639fe
isFewest = Una búsqueda no halló un camino más corto.
# en: 91f95a59
solutionWasShown = Meta alcanzada. Una solución mostrada no cuenta: empieza de nuevo para resolverlo tú.
# en: 24e0baaf
failed = Este intento ya no puede alcanzar la meta. Deshaz una jugada o empieza de nuevo.
# en: cfb26f31
time = Tiempo
# en: 14790aee
timeIsPaused = El tiempo está parado hasta que lo dejes correr.
# en: 1c1e89fa
nothingHappens = En el próximo minuto solo hay latidos y fetches vacíos. Haz una jugada, o espera.
# en: 4d81ecca
atRest = El clúster está en reposo, y la meta no se ha alcanzado. Haz una jugada, o deshaz una.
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
# en: 19c5aa71
testIsRunning = La prueba aún no ha terminado. Deja correr el tiempo hasta que aparezca el veredicto.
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
