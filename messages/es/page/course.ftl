title = Aprende cómo guarda Kafka un registro
introduction = Mira una historia y predice su resultado. Luego inténtalo tú. Todos los niveles están abiertos.
start = Empezar: { $title }
resume = Continuar: { $title }
doneCount = { $done } de { $all } hechos
kinds =
    .story = Historia
    .challenge = Reto
    .search = Tus ajustes contra la búsqueda
predict = Mira y predice
isDone = Hecho
solvedIn = { $moves ->
    [1] Resuelto en 1 jugada
   *[other] Resuelto en { $moves } jugadas
}
predicted = { $right } de { $all } acertadas
levelNumber = Capítulo { $chapter }, nivel { $level } de { $levels }
levels = Niveles
previous = Nivel anterior
skip = Saltar al siguiente nivel
unknownLevel = El curso no tiene ningún nivel llamado { $name }.
storedLocally = Tu progreso y tus soluciones solo se guardan en este navegador.
notStored = Un simulador incrustado no guarda nada. Tu progreso dura hasta que salgas de esta página.
moveProgress = Pasar a otro navegador
linkLabel = Abre allí este enlace. Añade tu progreso al que tenga ese navegador.
progressAdded = { $count ->
    [1] Se añadió el progreso del enlace: hay 1 nivel más hecho.
   *[other] Se añadió el progreso del enlace: hay { $count } niveles más hechos.
}
badLink =
    .damaged = El enlace con tu progreso está dañado, quizá cortado. No se cambió nada. Cópialo de nuevo, entero.
    .newer = El enlace con tu progreso viene de un Highwater más nuevo. No se cambió nada.
storageProblems =
    .damaged = El progreso guardado en este navegador está dañado. Se deja como está, y el nuevo no se guarda.
    .newer = El progreso de este navegador lo guardó un Highwater más nuevo. Se deja como está, y el nuevo no se guarda.
    .refused = Este navegador se niega a guardar tu progreso. Dura hasta que salgas de esta página.
backUp = Hacer una copia y volver a guardar
