goal = Meta
goalStates =
    .holds = Se cumple:
    .open = Aún no:
    .broken = Incumplido:
moves = Tus jugadas
moveCount = { $moves ->
    [0] Aún sin jugadas.
    [1] Llevas 1 jugada.
   *[other] Llevas { $moves } jugadas.
}
solvedIn = { $moves ->
    [1] Resuelto en 1 jugada.
   *[other] Resuelto en { $moves } jugadas.
}
fewest = Se puede en { $moves }.
bestKnown = La mejor marca conocida es { $moves }.
isFewest = Una búsqueda no halló un camino más corto.
solutionWasShown = Meta alcanzada. Una solución mostrada no cuenta: empieza de nuevo para resolverlo tú.
failed = Este intento ya no puede alcanzar la meta. Deshaz una jugada o empieza de nuevo.
time = Tiempo
timeIsPaused = El tiempo está parado hasta que lo dejes correr.
nothingHappens = En el próximo minuto solo hay latidos y fetches vacíos. Haz una jugada, o espera.
atRest = El clúster está en reposo, y la meta no se ha alcanzado. Haz una jugada, o deshaz una.
moveUnavailable = Esa jugada está agotada, o ahora no es posible. Un broker tarda unos segundos en apagarse o arrancar.
oneStep = Un paso
letItRun = Dejar correr
pause = Parar
wait = Esperar
waitFor = Esperar { DURATION($micros) }
elapsed = { $seconds } s
startTest = Ponerlo a prueba
testIsRunning = La prueba aún no ha terminado. Deja correr el tiempo hasta que aparezca el veredicto.
hint = Dame una pista
anotherHint = Otra pista
showSolution = Ver una solución
replayOwnSolution = Ver mi solución
solution = Una solución
