title = Cambiar la ejecución
tabs =
    .settings = Ajustes
    .rules = Reglas de Kafka
    .story = Texto
