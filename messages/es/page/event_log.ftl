# en: 57209d67
title = Qué pasó
# en: 0aed3ca5
empty = Nada aún. La historia empieza aquí.
# en: 0fc80665
goToEvent = Ir a este momento (segundos desde el inicio)
# en: 3f525d14
showRule = La regla que lo explica
# en: 418131f1
whyRefused = ¿Por qué se rechazó?
