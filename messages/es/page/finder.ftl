title = ¿Qué quieres saber?
search = Buscar historias
placeholder = Una pregunta, un ajuste o un error
examples =
    .lost = perdido
    .duplicate = duplicado
    .restart = reinicio
    .slow = lento
    .isr = ISR
examplesLabel = Búsquedas comunes
otherGroup = Más historias
isOpen = abierta
storyLength = { $steps ->
    [1] { $steps } paso · { $minutes } min
   *[other] { $steps } pasos · { $minutes } min
}
resultCount = { $count ->
    [1] 1 historia
   *[other] { $count } historias, primero la más cercana
}
noMatch = Ninguna historia coincide con «{ $query }». Aquí están todas.
