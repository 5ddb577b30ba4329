# en: c0ccf5d2
predict = Predice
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
