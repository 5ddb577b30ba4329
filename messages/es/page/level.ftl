title = Ajustes que aguantan
tabs =
    .level = Tus ajustes
task = Elige ajustes para tres brokers. La búsqueda intenta luego perder un registro con ack con hasta tres fallos:
    cortes de red cualesquiera y un disco perdido. Además, las escrituras deben seguir con cualquier broker caído.
copies = Copias
startSearch = Intentar romperlos
refusesWrites = Aún no. No se perdió nada, pero estos ajustes rechazan las escrituras con un broker caído.
solved = Resuelto. La búsqueda no encontró pérdidas, y las escrituras siguen con un broker caído.
closingRemark = Con dos copias sincronizadas en cada ack, un disco perdido deja una que puede liderar. Si hay también
    caídas, tres fallos rompen incluso estos ajustes: pruébalo en el Menú, “¿Pueden mis ajustes perder un registro?”.
