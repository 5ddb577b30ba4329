# en: 943b7032
title = ¿Qué quieres saber?
# en: 23f6ebfc
search = Buscar historias
# en: 07d31bef
placeholder = Una pregunta, un ajuste o un error
# en: 597d3c89
examples =
    .lost = perdido
    .duplicate = duplicado
    .restart = reinicio
    .slow = lento
    .isr = ISR
# en: bcc5f056
examplesLabel = Búsquedas comunes
# en: b1ec8609
otherGroup = Más historias
# en: e83a2a53
isOpen = abierta
# en: f475c544
storyLength = { $steps ->
    [1] { $steps } paso · { $minutes } min
   *[other] { $steps } pasos · { $minutes } min
}
# en: 049d8320
resultCount = { $count ->
    [1] 1 historia
   *[other] { $count } historias, primero la más cercana
}
# en: 3e5dd611
noMatch = Ninguna historia coincide con «{ $query }». Aquí están todas.
