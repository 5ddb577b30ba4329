# en: 3d50e094
title = Lecciones e historias
# en: 6f584462
tour = El recorrido: salta a cualquier lección
# en: dd6e5eb4
beyondTour = Más allá del recorrido: historias breves
# en: e361f323
shown = (hecha)
# en: f07d1c86
lessonTopics =
    .copy = Los fetch y el high watermark
    .lose = El líder cae, con acks=1
    .survive = acks=all y el reintento del productor
    .cutOff = Las réplicas sincronizadas (ISR)
    .reject = min.insync.replicas
    .pay = acks con tráfico constante
    .isolate = Dos líderes, épocas y truncado
    .spread = Tres particiones, líderes preferidos
# en: 7a280536
storyTitles =
    .batch = Un lote, del envío al relevo
    .duplicates = Duplicados
    .committed = Dos sentidos de «confirmado»
    .lag = Dos tipos de lag
    .followerReads = Leer de un seguidor
    .unclean = Elección no limpia
    .controller = El controlador
    .copies = ¿Cuántas copias?
# en: b8790992
storyTopics =
    .batch = Síguelo paso a paso
    .duplicates = Reintento tras perder la respuesta
    .committed = Offset guardado frente a high watermark
    .lag = El del consumidor y el del seguidor
    .followerReads = El consumidor no sale de su rack
    .unclean = Vuelve, pero faltan registros
    .controller = Las escrituras no pasan por él
    .copies = Más resisten más, y cuestan más
# en: 21ae9f3a
allStories = Todas las historias
# en: 681ff5b4
essay = El ensayo
