title = Qué pasó
empty = Nada aún. La historia empieza aquí.
goToEvent = Ir a este momento (segundos desde el inicio)
showRule = La regla que lo explica
whyRefused = ¿Por qué se rechazó?
