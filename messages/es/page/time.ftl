timeBar = Tiempo
start = Al inicio
back = Atrás
stepBack = Paso atrás
playBackwards = Reproducir hacia atrás
play = Reproducir
pause = Pausa
step = Paso
pace = Ritmo
eventPace = por evento
steadyPace = ritmo fijo
paceOption = { $kind ->
    [event] por evento { $number }×
   *[other] { $number } s por segundo
}
scrubber = Punto de la ejecución
stepNumber = paso { $steps }
stepOf = { $step } de { $steps }
slowMotionNote = red ralentizada a cámara lenta
