runCount = { $count ->
    [1] { $count } ejecución. En pantalla:
   *[other] { $count } ejecuciones. En pantalla:
}
ownStory = Una historia de esta página
originalDescription = la historia sin tus acciones
forkedFrom = se separa de «{ $from }» a los { CLOCK($time) } s
fromOtherStory = de otra historia: { $title }
nameField = Nombre de la ejecución «{ $name }»
isCurrent = en pantalla
goTo = Ir a ella
goToNamed = Ir a «{ $name }» en el mismo instante
compare = Comparar con
compareTitle = Alterna entre las dos ejecuciones en el mismo instante. Tecla: \ en la barra de tiempo
undo = Deshacer
redo = Rehacer
withLaterActs = { $acts ->
    [0] { $origin }
    [1] { $origin }, luego { $acts } acción más
   *[other] { $origin }, luego { $acts } acciones más
}
