# en: 18ec8fd1
title = Ajustes que aguantan
# en: d21abc93
tabs =
    .level = Tus ajustes
# en: a4d5b0c2
task = Elige ajustes para tres brokers. La búsqueda intenta luego perder un registro con ack con hasta tres fallos:
    cortes de red cualesquiera y un disco perdido. Además, las escrituras deben seguir con cualquier broker caído.
# en: 6486b3fc
copies = Copias
# en: cc2d8051
startSearch = Intentar romperlos
# en: 534be9f5
refusesWrites = Aún no. No se perdió nada, pero estos ajustes rechazan las escrituras con un broker caído.
# en: fdf66e3b
solved = Resuelto. La búsqueda no encontró pérdidas, y las escrituras siguen con un broker caído.
# en: ed16450d
closingRemark = Con dos copias sincronizadas en cada ack, un disco perdido deja una que puede liderar. Si hay también
    caídas, tres fallos rompen incluso estos ajustes: pruébalo en Examinar › Cambiar, “¿Pueden mis ajustes perder un registro?”.
# en: 9b0082c5
finish = Terminar el curso
