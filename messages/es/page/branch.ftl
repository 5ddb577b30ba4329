# en: 729a608c
runCount = { $count ->
    [1] { $count } ejecución. En pantalla:
   *[other] { $count } ejecuciones. En pantalla:
}
# en: be7f78db
ownStory = Una historia de esta página
# en: c6e5b701
originalDescription = la historia sin tus acciones
# en: df81102e
forkedFrom = se separa de «{ $from }» a los { CLOCK($time) } s
# en: ac7879d8
fromOtherStory = de otra historia: { $title }
# en: 35278843
nameField = Nombre de la ejecución «{ $name }»
# en: 92437b00
isCurrent = en pantalla
# en: 6db1b3ae
goTo = Ir a ella
# en: 487b82e0
goToNamed = Ir a «{ $name }» en el mismo instante
# en: fc877046
compare = Comparar con
# en: 3414d865
compareTitle = Alterna entre las dos ejecuciones en el mismo instante. Tecla: \ en la barra de tiempo
# en: d15e8f13
undo = Deshacer
# en: 1899970e
redo = Rehacer
# en: eb8e24f4
withLaterActs = { $acts ->
    [0] { $origin }
    [1] { $origin }, luego { $acts } acción más
   *[other] { $origin }, luego { $acts } acciones más
}
