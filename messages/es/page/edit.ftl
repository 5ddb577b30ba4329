# en: f898d03a
title = Cambiar la ejecución
# en: 60309abd
tabs =
    .settings = Ajustes
    .rules = Reglas de Kafka
