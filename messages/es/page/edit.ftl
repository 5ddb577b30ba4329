# en: f898d03a
title = Cambiar la ejecución
# en: ad5b298e
tabs =
    .settings = Ajustes
    .rules = Reglas de Kafka
    .story = Texto
