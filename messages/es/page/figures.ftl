# en: 1179f7ad
outcomes =
    .lost = perdido
    .duplicated = duplicado
    .reordered = desordenado
    .failed = error
    .undecided = sin decidir
    .safe = a salvo
    .impossible = imposible
# en: 5699e16b
verdicts =
    .lost = Perdido.
    .duplicated = Guardado dos veces.
    .reordered = Fuera de orden.
    .failed = Un error.
    .undecided = Sin decidir.
    .safe = A salvo.
    .impossible = No es posible.
# en: b3a3e2ab
reason = { $reason ->
    [lost-after-answer] Al productor se le dijo que { $record } está escrito, pero al final el líder no tiene { $record }.
    [lost-without-answer] Al final el líder no tiene { $record }. El productor no pidió respuesta y nunca se entera.
    [duplicated] El productor reenvía { $record } y el log lo tiene más de una vez.
    [reordered] Un reintento pone un registro anterior del mismo productor después de { $record }.
    [failed] Al productor se le dice que el envío de { $record } ha fallado.
    [failed-but-stored] Al productor se le dice que el envío de { $record } ha fallado, pero el log lo tiene.
    [leaderless] Al final la partición no tiene líder. La próxima elección decide sobre { $record }.
    [unanswered] Al final el productor no tiene respuesta para { $record }.
    [uncommitted] Al final { $record } cuenta como enviado, pero no está confirmado.
    [deduplicated] El productor reenvía { $record }. El líder lo reconoce y se queda con uno.
    [retried] El productor reenvía { $record } y el log lo tiene una sola vez.
    [stored] { $record } se guarda una sola vez, al primer intento.
    [nothing-sent] No se envía ningún registro y no se pierde ninguno.
   *[impossible] En este momento no se puede realizar una de las acciones de la historia.
}
# en: d4e7cc8a
withOthers = { $others ->
    [1] { $sentence } Otro registro tiene este resultado.
   *[other] { $sentence } Otros { $others } registros tienen este resultado.
}
# en: 99fa3e04
after = tras { DURATION($time) }
# en: d4da7ccc
afterMark = tras { DURATION($time) }: { $mark }
# en: 128393e6
outcomeLabel = Resultado
# en: 9f199552
setting = Ajuste
# en: f9175215
bar = { $label }: { JOIN($spans, separator: "; ") }.
# en: a4c484be
span = { $outcome } de { DURATION($from) } a { DURATION($to) }
