shortenedWait = { $isBackwards ->
    [true] espera acortada: { DURATION($micros) } antes
   *[false] espera acortada: { DURATION($micros) } después
}
eventBurst = { $micros ->
    [0] { $count } × { $event }
   *[other] { $count } × { $event }, en { DURATION($micros) }
}
nothingScheduled = Reproducción detenida: no queda nada programado. Inicia un proceso o produce un registro.
runLimitReached = Reproducción detenida: una ejecución se limita a una hora de tiempo simulado o un millón de pasos.
clusterAtRest = El clúster está en reposo. Reproducir muestra sus latidos y sus fetches vacíos.
nextTimer = Próximo temporizador:
goToTimer = Ir allí
processActs =
    .crash = tumbar { $processes }
    .stop = detener { $processes }
    .start = iniciar { $processes }
    .pause = pausar { $processes }
    .resume = reanudar { $processes }
    .isolate = aislar { $processes }
    .roll = reiniciar { $processes }
    .power-loss = corte de luz en { $processes }
    .lose-disk = perder el disco de { $processes }
processCount = { $count } procesos
controllers = controladores { AND($ids) }
